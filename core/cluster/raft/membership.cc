#include "raft/membership.h"

#include <algorithm>
#include <utility>

#include "base/safety_rules.h"
#include "raft/replication.h"
#include "raft/step.h"

namespace orrery::raft {

namespace {

void send_what_is_due(State& raft, const Io& io) {
  if (maybe_commit(raft, io)) {
    // The new configuration has let the commit index advance, so tell the followers.
    broadcast_append(raft, io);
    return;
  }
  for (const auto& [id, progress] : raft.leader().progress) {
    if (id != raft.id()) send_append(raft, io, id, IfEmpty::Skip);
  }
}

bool is_named(const raftpb::ConfState& state, NodeId id) {
  return std::ranges::count(state.voters, id) + std::ranges::count(state.learners, id) +
             std::ranges::count(state.voters_outgoing, id) >
         0;
}

std::string ids_field(std::string_view name, const std::vector<NodeId>& ids) {
  std::string out;
  for (const NodeId id : ids) out += text("{}:{} ", name, id.value());
  return out;
}

void say_fast_forward(const State& raft, const Io& io, const raftpb::Snapshot& snapshot) {
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [commit: {}, lastindex: {}, lastterm: {}] fast-forwarded commit to snapshot [index: {}, "
      "term: {}]",
      raft.id(), raft.log.committed(), last.index, last.term, snapshot.index, snapshot.term);
}

void say_restored(const State& raft, const Io& io, const raftpb::Snapshot& snapshot) {
  const EntryId last = raft.log.last_entry();
  say(io, LogLevel::Info,
      "{} [commit: {}, lastindex: {}, lastterm: {}] restored snapshot [index: {}, term: {}]",
      raft.id(), raft.log.committed(), last.index, last.term, snapshot.index, snapshot.term);
}

void say_not_in_snapshot(const State& raft, const Io& io, const raftpb::ConfState& members) {
  say(io, LogLevel::Warn,
      "{} attempted to restore snapshot but it is not in the ConfState {}{}{}{}auto_leave:{}; "
      "should never happen",
      raft.id(), ids_field("voters", members.voters), ids_field("learners", members.learners),
      ids_field("voters_outgoing", members.voters_outgoing),
      ids_field("learners_next", members.learners_next), members.auto_leave);
}

// Reports whether this member may install the snapshot.
bool accepts(State& raft, const Io& io, const raftpb::Snapshot& snapshot) {
  // An older snapshot, delayed in the network, would roll back committed entries.
  /// Go on only if the snapshot's index is above this member's commitIndex.
  if (snapshot.index <= raft.log.committed()) {
    return false;
  }
  const raftpb::ConfState& members = snapshot.conf_state;
  /// Go on only if the snapshot's configuration names this member.
  if (!is_named(members, raft.id())) {
    say_not_in_snapshot(raft, io, members);
    return false;
  }
  return true;
}

}  // namespace

void adapt_progress(ProgressMap& progress, const Reconfiguration& next, Index last_index,
                    const Inflights& window) {
  for (const NodeId id : next.forgotten) progress.remove(id);
  for (const NodeId id : next.config.members()) {
    if (!progress.contains(id)) {
      Progress fresh;
      fresh.next = std::max(last_index, Index(1));
      fresh.recent_active = true;
      fresh.inflights = window;
      progress.add(id, std::move(fresh));
    }
    progress.find(id)->is_learner = next.config.is_learner(id);
  }
}

raftpb::ConfState apply_change(State& raft, const Io& io, const raftpb::ConfChangeV2& change) {
  const auto next = reconfigure(raft.cluster, change);
  if (!next) panic(next.error().detail);
  switch_to(raft, io, *next);
  return raft.cluster.conf_state();
}

void switch_to(State& raft, const Io& io, const Reconfiguration& next) {
  raft.cluster = next.config;
  say(io, LogLevel::Info, "{} switched to configuration {}", raft.id(), raft.cluster);
  if (!raft.is_leader()) return;
  adapt_progress(raft.leader().progress, next, raft.log.last_index(),
                 {raft.config.max_inflight_msgs, raft.config.max_inflight_bytes});
  const bool still_voter = raft.cluster.is_voter(raft.id());
  /// Go on only if the leader is still a voter. Shows `raft.id()`.
  if (!still_voter) {
    // Without this option, a removed leader keeps leading until it is deposed (thesis 4.2.2).
    if (raft.config.step_down_on_removal) become_follower(raft, io, raft.term, kNobody);
    return;
  }
  send_what_is_due(raft, io);
  Leader& leader = raft.leader();
  if (leader.transferee != kNobody && !raft.cluster.is_voter(leader.transferee)) {
    leader.transferee = kNobody;
  }
}

bool restore(State& raft, const Io& io, const raftpb::Snapshot& snapshot) {
  if (!accepts(raft, io, snapshot)) return false;
  if (raft.log.has({snapshot.term, snapshot.index})) {
    // The log already contains the snapshot's last entry, so only the commit index advances. Replacing the log would
    // discard later entries that the leader may have counted toward a majority (Figure 13).
    say_fast_forward(raft, io, snapshot);
    raft.log.commit_to(snapshot.index);
    return false;
  }
  raft.log.restore(io, snapshot);
  // The snapshot replaces the log's configuration changes, too. A member that missed them would count its majorities
  // among the wrong voters (section 7).
  if (follows(SafetyRule::SnapshotRestoresConfig)) {
    switch_to(raft, io, {config_of(snapshot.conf_state), {}});
  }
  say_restored(raft, io, snapshot);
  return true;
}

void on_applied(State& raft, const Io& io, Index index, std::uint64_t bytes) {
  const Index applied = std::max(index, raft.log.applied());
  raft.log.applied_to(applied, bytes);
  if (!raft.is_leader() || !raft.cluster.auto_leave) return;
  /// Go on only if the change into the joint configuration is applied.
  if (applied < raft.leader().pending_conf_index) {
    return;
  }
  // The proposal is refused during a leadership transfer. The next applied entry then tries again.
  Message leave;
  leave.type = MessageType::Prop;
  leave.entries.push_back(
      {.type = raftpb::EntryType::ConfChangeV2, .term = {}, .index = {}, .data = {}});
  if (const auto proposed = step(raft, io, leave); !proposed) {
    say(io, LogLevel::Debug,
        "not initiating automatic transition out of joint configuration {}: {}", raft.cluster,
        proposed.error().detail);
  } else {
    say(io, LogLevel::Info, "initiating automatic transition out of joint configuration {}",
        raft.cluster);
  }
}

void on_snapshot_applied(State& raft, const Io& io, Index index) {
  raft.log.stable_snapshot_to(index);
  on_applied(raft, io, index, 0);
}

}  // namespace orrery::raft
