#include "raft/reads.h"

#include <utility>

#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "raft/replication.h"

namespace orrery::raft {

namespace {

// Sends the read index to the requester: the leader itself, or the follower that forwarded the read.
void answer_read(State& raft, const Message& request, Index index) {
  if (request.from == kNobody || request.from == raft.id()) {
    raft.read_states.push_back({index, request.entries.front().data});
    return;
  }
  Message& answer = send(raft, MessageType::ReadIndexResp, request.from);
  answer.index = index;
  answer.entries = request.entries;
}

// Until a leader commits an entry of its own term, its commit index may lag behind its predecessor's, and a read at
// that index would miss acknowledged writes (section 8, etcd #7331).
bool knows_commit_index(const State& raft, const Io& /*io*/) {
  /// True if the leader has committed an entry of its own term. Shows `raft.log.committed()`,
  /// `raft.log.term_or_zero(raft.log.committed())`, `raft.term`.
  return by_rule(SafetyRule::ReadAfterOwnCommit, committed_in_term(raft));
}

void start_read(State& raft, const Io& io, const Message& request) {
  switch (raft.config.read_only) {
    // This mode trusts the leader lease instead of asking a majority, so it is safe only if clock drift is bounded.
    case ReadOnlyOption::LeaseBased: answer_read(raft, request, raft.log.committed()); return;
    case ReadOnlyOption::Safe: break;
  }
  ReadOnly& reads = raft.leader().reads;
  const Blob& context = request.entries.front().data;
  // Record the commit index first and confirm leadership afterward. Only replies that echo this context count, because
  // an earlier reply says nothing about who leads now (thesis 6.4).
  reads.add(request, raft.log.committed());
  reads.acknowledge(raft.id(), context);
  broadcast_heartbeat(raft, io, context);
}

}  // namespace

void on_read_index(State& raft, const Io& io, const Message& m) {
  // A sole voter is its own majority, so no other leader can exist.
  if (raft.cluster.is_singleton()) {
    answer_read(raft, m, raft.log.committed());
    return;
  }
  if (knows_commit_index(raft, io)) return start_read(raft, io, m);
  /// Bug #7331: the read starts anyway, at a commit index that may be stale. Shows `raft.log.committed()`.
  if (raft.has_bug(Bug::ReadindexBeforeTermCommit)) return start_read(raft, io, m);
  // etcd #12680: the read is dropped, and the client times out.
  if (raft.has_bug(Bug::ReadindexDroppedUntilTimeout)) return;
  raft.postponed_reads.push_back(m);
}

void on_read_acknowledged(State& raft, const Io& /*io*/, const Message& m) {
  if (raft.config.read_only != ReadOnlyOption::Safe || m.context.empty()) return;
  ReadOnly& reads = raft.leader().reads;
  const Votes* acks = reads.acknowledge(m.from, m.context);
  const VoteResult result = vote_result(raft.cluster.voters, acks == nullptr ? Votes{} : *acks);
  // Only a majority proves that no later leader exists, whose writes this read would miss (section 8).
  /// Go on only if a majority has answered the heartbeat that confirms leadership for this read. Shows
  /// `acks == nullptr ? 0 : acks->size()`, `raft.cluster.voters.incoming.size()`.
  if (!by_rule(SafetyRule::ReadIndexQuorum, result == VoteResult::Won)) {
    return;
  }
  for (const PendingRead& read : reads.release(m.context)) {
    answer_read(raft, read.request, read.index);
  }
}

void release_postponed_reads(State& raft, const Io& io) {
  if (raft.postponed_reads.empty()) return;
  if (!committed_in_term(raft)) {
    say(io, LogLevel::Error,
        "pending MsgReadIndex should be released only after first commit in current term");
    return;
  }
  for (const Message& request : std::exchange(raft.postponed_reads, {})) {
    start_read(raft, io, request);
  }
}

}  // namespace orrery::raft
