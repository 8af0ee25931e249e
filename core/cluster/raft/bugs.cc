#include "raft/bugs.h"

#include "base/switches/bugs.h"
#include "raft/log_lines.h"
#include "raft/reads.h"
#include "raft/replication.h"

namespace orrery::raft {

// etcd #14370. The leader counted its own copy without waiting for the disk. A sole voter then reported an entry as
// committed while it was only in memory, and a crash lost an acknowledged write.
void bug_count_unwritten(State& raft, const Io& io, Index index) {
  raft.leader().progress.find(raft.id())->maybe_update(index);
  if (maybe_commit(raft, io)) release_postponed_reads(raft, io);
}

// etcd #8501. A pre-vote of an earlier term got no reply, and without CheckQuorum nothing else did either. If one
// member had the higher term and another the better log, the second never learned that term, and neither could win.
bool bug_stays_silent(const State& raft, const Io& io, const Message& m) {
  const bool is_silent = m.type == MessageType::PreVote || !raft.config.check_quorum;
  if (is_silent) note_lower_term(raft, io, m);
  return is_silent;
}

// etcd #10998. A learner did not vote, even one that had been promoted and did not know it yet. An election that needed
// its vote could never be won.
bool bug_refuses_as_learner(const State& raft) {
  /// True if this member is not a learner.
  const bool may_vote = !raft.cluster.is_learner(raft.id());
  return !may_vote;
}

// What a leader does without the rule StepDownOnHigherTerm: it goes on leading, in a term that it has not won.
bool keep_leading(State& raft, const Message& m) {
  raft.term = m.term;
  return true;
}

std::array<switches::NamedSwitch, 5> Bugs::named() const {
  return {{
      {"commits_unwritten", set.has(Bug::RaftEmitsUnstableCommitted)},
      {"reads_before_commit", set.has(Bug::ReadindexBeforeTermCommit)},
      {"drops_early_reads", set.has(Bug::ReadindexDroppedUntilTimeout)},
      {"ignores_old_pre_votes", set.has(Bug::PrevoteIgnoresLowerTermSilently)},
      {"learners_refuse_votes", set.has(Bug::LearnerRefusesVote)},
  }};
}

}  // namespace orrery::raft
