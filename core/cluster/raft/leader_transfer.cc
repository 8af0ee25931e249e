// Leadership transfer: replacing the leader on purpose, without waiting for an election timeout.
//
// The leader stops taking proposals, and brings the chosen member, the transferee, up to date. Then it sends
// TimeoutNow, and the transferee starts an ordinary election at once. It is very likely to win, since no log is better
// than its own and nobody else is campaigning. Its higher term deposes the old leader. If all that takes longer than an
// election timeout, the leader gives up and carries on (review_leadership).
//
//   from: raft thesis 3.10; etcd raft raft.go (stepLeader, stepFollower, sendTimeoutNow)
#include "raft/election.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/replication.h"

namespace orrery::raft {

// Unlike a proposal, the request is meant for this term's leader only.
void pass_on_transfer(State& raft, const Io& io, const Message& m) {
  if (raft.known_leader() == kNobody) {
    note_no_leader(raft, io, "leader transfer msg");
    return;
  }
  forward_to_leader(raft, m).term = raft.term;
}

void on_transfer(State& raft, const Io& io, Progress& progress, const Message& m) {
  const NodeId to = m.from;
  /// Go on only if the target of the leadership transfer is a voter. If `to` is a learner, it could never win the
  /// election.
  if (progress.is_learner) {
    note_transfer_ignored(raft, io, "is learner. Ignored transferring leadership");
    return;
  }
  // A repeated request changes nothing. Any other replaces the transfer that is under way, even one that names the
  // leader itself.
  Leader& leader = raft.leader();
  note_if_transfer_under_way(raft, io, to);
  if (leader.transferee == to) return;
  leader.transferee = kNobody;
  if (to == raft.id()) {
    note_transfer_ignored(raft, io, "is already leader. Ignored transferring leadership to self");
    return;
  }

  note_transfer_starts(raft, io, to);
  leader.transferee = to;
  raft.election_elapsed = 0;  // the transfer gets one whole election timeout
  // With a shorter log, the transferee could lose its election.
  /// True if the target of the leadership transfer has the leader's whole log.
  if (progress.match == raft.log.last_index()) {
    send(raft, MessageType::TimeoutNow, to);
    note_timeout_now_at_once(raft, io, to);
  } else {
    send_append(raft, io, to);
  }
}

bool takes_proposals(const State& raft, const Io& io) {
  /// Go on only if the leader is still in the cluster's configuration.
  if (!raft.leader().progress.contains(raft.id())) return false;
  // The transferee might never catch up if the log kept growing.
  const NodeId transferee = raft.leader().transferee;
  /// Go on only if no leadership transfer is in progress.
  if (transferee != kNobody) {
    note_dropped_for_transfer(raft, io);
    return false;
  }
  return true;
}

void continue_transfer(State& raft, const Io& io, const Progress& progress, NodeId member) {
  if (member != raft.leader().transferee || progress.match != raft.log.last_index()) return;
  send(raft, MessageType::TimeoutNow, member);
  note_timeout_now_after_catch_up(raft, io, member);
}

// This campaign skips the pre-vote, and its requests tell the voters to disregard the leader lease.
void on_timeout_now(State& raft, const Io& io, const Message& m) {
  note_timeout_now_received(raft, io, m);
  stand_for_election(raft, io, Campaign::Transfer);
}

}  // namespace orrery::raft
