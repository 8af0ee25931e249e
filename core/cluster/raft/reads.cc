#include "raft/reads.h"

#include <utility>

#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "base/switches/corrections.h"
#include "raft/log_lines.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- A follower asks the leader

void pass_on_read_index(State& raft, const Io& io, const Message& m) {
  /// Go on only if this member knows a leader to forward the read to. It knows none from the moment that `raft.term`
  /// changes until the winner writes to it.
  if (raft.known_leader() == kNobody) {
    note_no_leader(raft, io, "index reading msg");
    return;
  }
  forward_to_leader(raft, m);
}

void on_read_index_answer(State& raft, const Io& io, const Message& m) {
  if (m.entries.size() != 1) {
    note_malformed_read_answer(raft, io, m);
    return;
  }
  raft.read_states.push_back({m.index, m.entries.front().data});
}

// ---- The leader answers

// The read index goes to the leader's own server, or back to the follower that asked.
static void answer_read(State& raft, const Message& request, Index index) {
  if (request.from == kNobody || request.from == raft.id()) {
    raft.read_states.push_back({index, request.entries.front().data});
    return;
  }
  Message& answer = send(raft, MessageType::ReadIndexResp, request.from);
  answer.index = index;
  answer.entries = request.entries;
}

// Condition 1. The old leader may have committed an entry, answered its client, and died before it told anybody. A read
// at the new leader's commit index would miss that write.
static bool knows_commit_index(const State& raft) {
  const Term committed_term = raft.log.term_or_zero(raft.log.committed());
  /// True if the leader has committed an entry of its own term.
  return by_rule(SafetyRule::ReadAfterOwnCommit, committed_term == raft.term);
}

// Condition 2. The leader notes its commit index first, and has its leadership confirmed afterward. Only replies that
// echo this read's context count, because an earlier one says nothing about who leads now.
static void start_read(State& raft, const Message& request) {
  // This option, which etcd does not use, trusts the leader lease instead. It is safe only if no clock drifts too far.
  if (raft.config.read_only == ReadOnlyOption::LeaseBased) {
    return answer_read(raft, request, raft.log.committed());
  }
  ReadOnly& reads = raft.leader().reads;
  const Blob& context = request.entries.front().data;
  reads.add(request, raft.log.committed());
  reads.acknowledge(raft.id(), context);
  broadcast_heartbeat(raft, context);
}

// A leader that has removed itself goes on leading until it exits. The one voter that is left is then another member,
// which can elect itself and accept writes.
static bool is_sole_voter(const State& raft) {
  if (!raft.cluster.is_singleton()) return false;
  if (raft.cluster.is_voter(raft.id())) return true;
  /// Bug #22652: the leader takes itself for the sole voter, and answers with `raft.log.committed()` at once.
  if (raft.has_bug(Bug::RemovedLeaderAnswersReads)) return true;
  if (!raft.has_correction(Correction::RemovedLeaderConfirmsReads)) return true;
  return false;
}

void on_read_index(State& raft, const Io& /*io*/, const Message& m) {
  // A sole voter is its own majority, so no other leader can exist. Like etcd, it skips condition 1 as well.
  if (is_sole_voter(raft)) return answer_read(raft, m, raft.log.committed());
  if (knows_commit_index(raft)) return start_read(raft, m);
  /// Bug #7331: the read starts anyway, at `raft.log.committed()`, which may be too low.
  if (raft.has_bug(Bug::ReadindexBeforeTermCommit)) return start_read(raft, m);
  /// Bug #12680: the read is dropped, and its client times out.
  if (raft.has_bug(Bug::ReadindexDroppedUntilTimeout)) return;
  raft.postponed_reads.push_back(m);
}

void release_postponed_reads(State& raft, const Io& io) {
  if (raft.postponed_reads.empty()) return;
  if (raft.log.term_or_zero(raft.log.committed()) != raft.term) {
    note_reads_released_early(io);
    return;
  }
  for (const Message& request : std::exchange(raft.postponed_reads, {})) start_read(raft, request);
}

void on_read_acknowledged(State& raft, const Message& m) {
  if (raft.config.read_only != ReadOnlyOption::Safe || m.context.empty()) return;
  ReadOnly& reads = raft.leader().reads;
  const Votes acks = reads.acknowledge(m.from, m.context);
  const VoteResult result = vote_result(raft.cluster.voters, acks);
  // A majority was still in this term after the read arrived. So no later leader had been elected by then, and the read
  // cannot miss such a leader's writes.
  /// Go on only if a majority has answered the heartbeat that confirms leadership for this read. That takes
  /// `acks.size()` above half of `raft.cluster.voters.incoming.size()`.
  if (!by_rule(SafetyRule::ReadIndexQuorum, result == VoteResult::Won)) return;
  // The same heartbeat confirms all reads that arrived before this one.
  for (const PendingRead& read : reads.release(m.context)) {
    answer_read(raft, read.request, read.index);
  }
}

}  // namespace orrery::raft
