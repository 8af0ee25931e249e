// InstallSnapshot: catching up a follower that needs entries which the leader has discarded (section 7).
//
// Suppose that the leader's log starts at 11, and a follower's ends at 4. The leader sends a snapshot of its state
// instead, say as of entry 12. The follower throws its log away, takes entry 12 as committed, and acknowledges it as if
// it had been appended. Replication goes on from entry 13.
//
// Raft sees only the snapshot's index, term and list of members. The server transfers the database that goes with it.
//
//   from: raft paper section 7, Figure 13; etcd raft raft.go (maybeSendSnapshot, handleSnapshot, restore)
#include <algorithm>

#include "base/safety_rules.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/membership.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- The leader sends

bool send_snapshot(State& raft, const Io& io, NodeId to, Progress& progress) {
  // A snapshot is too expensive to send to a member that is probably down.
  /// Go on only if the follower that needs a snapshot was recently active. A snapshot is too costly to send while `to`
  /// may be down.
  if (!progress.recent_active) {
    note_snapshot_not_wanted(io, to);
    return false;
  }
  const raftpb::Snapshot* snapshot = raft.log.snapshot();
  /// Go on only if a snapshot is available.
  if (snapshot == nullptr) {
    note_snapshot_unavailable(raft, io, to);
    return false;
  }
  if (snapshot->empty()) panic("need non-empty snapshot");
  send(raft, MessageType::Snap, to).snapshot = *snapshot;
  note_snapshot_sent(raft, io, *snapshot, to, progress);
  progress.become_snapshot(snapshot->index);
  note_replication_paused(raft, io, to, progress);
  return true;
}

// ---- The follower installs

static bool is_named(const raftpb::ConfState& members, NodeId id) {
  return std::ranges::count(members.voters, id) > 0 ||
         std::ranges::count(members.learners, id) > 0 ||
         std::ranges::count(members.voters_outgoing, id) > 0;
}

// Returns whether the snapshot has replaced the log.
static bool restore(State& raft, const Io& io, const raftpb::Snapshot& snapshot) {
  // An older snapshot, delayed in the network, would roll back committed entries.
  /// Go on only if the snapshot's index is above this member's commitIndex.
  if (snapshot.index <= raft.log.committed()) return false;
  /// Go on only if the snapshot's configuration names this member.
  if (!is_named(snapshot.conf_state, raft.id())) {
    note_not_in_snapshot(raft, io, snapshot.conf_state);
    return false;
  }
  // If the log has the snapshot's last entry, the only news is that this entry is committed. Replacing the log would
  // discard later entries, which the leader may have counted toward a majority (Figure 13).
  if (raft.log.has({snapshot.term, snapshot.index})) {
    note_log_meets_snapshot(raft, io, "fast-forwarded commit to", snapshot);
    raft.log.commit_to(snapshot.index);
    return false;
  }
  raft.log.restore(io, snapshot);
  // The snapshot stands for membership changes too. A member that missed them would count its majorities among the
  // wrong voters.
  if (follows(SafetyRule::SnapshotRestoresConfig)) {
    switch_to(raft, io, {config_of(snapshot.conf_state), {}});
  }
  note_log_meets_snapshot(raft, io, "restored", snapshot);
  return true;
}

// Whatever becomes of the snapshot, the follower's committed entries are sure to match the leader's.
void on_snapshot(State& raft, const Io& io, const Message& m) {
  on_leader_contact(raft, m);
  const bool restored = restore(raft, io, m.snapshot);
  note_snapshot_received(raft, io, m.snapshot, restored);
  acknowledge(raft, m.from, raft.log.committed());
}

// ---- The leader's transport reports

// Without this report, a lost snapshot would stop replication to that follower for good. The leader probes next: after
// the snapshot if that has arrived, and otherwise after `match`.
void on_snapshot_status(State& raft, const Io& io, Progress& progress, const Message& m) {
  if (progress.state != ProgressState::Snapshot) return;
  if (m.reject) progress.pending_snapshot = Index(0);
  progress.become_probe();
  note_snapshot_outcome(raft, io, m.reject ? "snapshot failed" : "snapshot succeeded", m.from,
                        progress);
  // The follower may still be installing it, or be down, so wait for its next reply.
  progress.flow_paused = true;
}

}  // namespace orrery::raft
