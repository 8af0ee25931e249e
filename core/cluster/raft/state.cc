#include "raft/state.h"

#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "raft/replication.h"

namespace orrery::raft {

namespace {

// These replies are promises: "I have this entry" or "you have my vote". If one left before the fsync, a crash could
// break a promise that another member has already counted toward a majority (Figure 2).
bool waits_for_disk(MessageType type) {
  return type == MessageType::AppResp || type == MessageType::VoteResp ||
         type == MessageType::PreVoteResp;
}

// Only a new term clears the vote: clearing it on a mere change of role would allow a second vote in the same term. The
// timeout is random because members that always timed out together would split the vote again and again (section 5.2).
void reset(State& raft, const Io& io, Term term) {
  if (raft.term != term) {
    raft.term = term;
    raft.vote = kNobody;
  }
  raft.election_elapsed = 0;
  const auto ticks = static_cast<std::uint64_t>(raft.config.election_ticks);
  raft.randomized_election_timeout = static_cast<int>(ticks + io.entropy % ticks);
}

ProgressMap fresh_progress(const State& raft, const Io& /*io*/) {
  ProgressMap out;
  const Index last = raft.log.last_index();
  for (const NodeId id : raft.cluster.members()) {
    Progress progress;
    // nextIndex is a guess, but matchIndex must be proven. A guessed one would let a follower commit entries that
    // differ from the leader's (Figure 2).
    progress.next = last + 1;
    progress.match = follows(SafetyRule::ResetMatchIndex) ? Index(0) : last;
    progress.inflights = {raft.config.max_inflight_msgs, raft.config.max_inflight_bytes};
    progress.is_learner = raft.cluster.is_learner(id);
    if (id == raft.id()) {
      progress.match = last;
      progress.recent_active = true;
      progress.become_replicate();
    }
    out.add(id, std::move(progress));
  }
  return out;
}

}  // namespace

Message& send(State& raft, MessageType type, NodeId to) {
  const bool waits = waits_for_disk(type);
  check(waits || to != raft.id(), "only answers that wait for the disk go to oneself");
  Message& message = (waits ? raft.after_append : raft.messages).emplace_back();
  message.type = type;
  message.to = to;
  message.from = raft.id();
  message.term = raft.term;
  return message;
}

void become_follower(State& raft, const Io& io, Term term, NodeId leader) {
  reset(raft, io, term);
  raft.role = Follower{leader};
  say(io, LogLevel::Info, "{} became follower at term {}", raft.id(), raft.term);
}

void become_pre_candidate(State& raft, const Io& io) {
  check(!raft.is_leader(), "a leader does not campaign");
  raft.role = PreCandidate{};
  say(io, LogLevel::Info, "{} became pre-candidate at term {}", raft.id(), raft.term);
}

void become_candidate(State& raft, const Io& io) {
  check(!raft.is_leader(), "a leader does not campaign");
  // The current term may have a leader already, elected with this member's vote (section 5.2).
  reset(raft, io, follows(SafetyRule::NewTermPerElection) ? raft.term + 1 : raft.term);
  // The candidate counts its own vote, so it must not give that vote to a rival as well (section 5.2).
  if (follows(SafetyRule::VoteForSelf)) raft.vote = raft.id();
  raft.role = Candidate{};
  say(io, LogLevel::Info, "{} became candidate at term {}", raft.id(), raft.term);
}

void become_leader(State& raft, const Io& io) {
  check(holds_alternative<Candidate>(raft.role), "only a candidate is elected");
  reset(raft, io, raft.term);
  Leader leader;
  leader.progress = fresh_progress(raft, io);
  // Any entry in the log may be an unapplied configuration change, so allow no new one until all are applied. Otherwise
  // this leader's change and its predecessor's could be in progress at once (thesis 4.1).
  leader.pending_conf_index = raft.log.last_index();
  raft.role = std::move(leader);
  // Entries of earlier terms can only be committed indirectly, by committing one of this term (sections 5.4.2 and 8).
  // Without this entry, they and all linearizable reads would wait for the next write.
  if (!follows(SafetyRule::AppendOnElection)) return;
  const bool appended = append_entries(raft, io, {raftpb::Entry{}});
  check(appended, "an empty entry is never too large");
  say(io, LogLevel::Info, "{} became leader at term {}", raft.id(), raft.term);
}

}  // namespace orrery::raft
