#include "raft/membership.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/safety_rules.h"
#include "raft/election.h"
#include "raft/extensions.h"
#include "raft/log_lines.h"
#include "raft/replication.h"

namespace orrery::raft {

// ---- One change at a time

// Returns why this change may not be proposed now, or an empty string.
static std::string objection(const State& raft, const raftpb::ConfChangeV2& change) {
  const Index pending = raft.leader().pending_conf_index;
  const Index applied = raft.log.applied();
  // With two changes under way, the oldest and the newest configuration could each commit on their own (thesis 4.1).
  /// Go on only if every earlier conf change is applied.
  if (!by_rule(SafetyRule::OneChangeAtATime, pending <= applied)) {
    return text("possible unapplied conf change at index {} (applied to {})", pending.value(),
                applied.value());
  }
  // An empty change asks to leave the joint configuration.
  const bool joint = raft.cluster.voters.is_joint();
  const bool leaves = change.changes.empty();
  /// Go on only if the configuration is not joint, or this change leaves it.
  if (joint && !leaves) return "must transition out of joint config first";
  /// Go on only if the configuration is joint, or this change does not ask to leave a joint one.
  if (!joint && leaves) return "not in joint state; refusing empty conf change";
  return "";
}

Result<void> admit_conf_changes(State& raft, const Io& io, std::vector<raftpb::Entry>& entries) {
  Index index = raft.log.last_index();
  for (raftpb::Entry& entry : entries) {
    ++index;
    if (!is_conf_change(entry.type)) continue;
    const auto change = change_of(entry);
    if (!change) return fail(Errc::Corrupt, "raft: the proposed conf change cannot be read");
    const std::string why_not = objection(raft, *change);
    if (why_not.empty() || raft.config.disable_conf_change_validation) {
      raft.leader().pending_conf_index = index;
    } else {
      note_conf_change_ignored(raft, io, entry, why_not);
      entry = {};
    }
  }
  return {};
}

// A member that is slow to apply can be two changes behind. If it campaigned, its majority might not overlap the
// current one, and both could elect a leader (etcd #7280).
bool has_unapplied_conf_change(const State& raft) {
  const Index first = std::max(raft.log.applied() + 1, raft.log.first_index());
  for (Index index = first; index <= raft.log.committed(); ++index) {
    if (is_conf_change(raft.log.at(index).type)) return true;
  }
  return false;
}

// ---- A change takes effect

raftpb::ConfState apply_change(State& raft, const Io& io, const raftpb::ConfChangeV2& change) {
  const auto next = reconfigure(raft.cluster, change);
  if (!next) panic(next.error().detail);
  switch_to(raft, io, *next);
  return raft.cluster.conf_state();
}

void switch_to(State& raft, const Io& io, const Reconfiguration& next) {
  raft.cluster = next.config;
  note_new_configuration(raft, io);
  if (!raft.is_leader()) return;

  Leader& leader = raft.leader();
  adapt_progress(leader.progress, next, raft.log.last_index(), empty_window(raft));
  /// Go on only if the leader is still a voter.
  if (!raft.cluster.is_voter(raft.id())) {
    // Without this option, a removed leader keeps leading until it is deposed (thesis 4.2.2).
    if (raft.config.step_down_on_removal) become_follower(raft, io, raft.term, kNobody);
    return;
  }
  if (!raft.cluster.is_voter(leader.transferee)) leader.transferee = kNobody;

  // A smaller majority may already have more entries, and all members must then hear that those are committed.
  // Otherwise only members that lack entries need a message, such as one that was just added.
  const IfEmpty if_empty = maybe_commit(raft, io) ? IfEmpty::Send : IfEmpty::Skip;
  for (const auto& [id, progress] : leader.progress) {
    if (id != raft.id()) send_append(raft, io, id, if_empty);
  }
}

void adapt_progress(ProgressMap& progress, const Reconfiguration& next, Index last_index,
                    const Inflights& window) {
  for (const NodeId id : next.forgotten) progress.remove(id);
  for (const NodeId id : next.config.members()) {
    if (!progress.contains(id)) {
      Progress added;
      // Unlike a new leader's guess, this one leaves an entry to send, so that switch_to probes the member at once.
      added.next = std::max(last_index, Index(1));
      added.inflights = window;
      // Otherwise a quorum check could depose the leader before the new member has had time to reply.
      added.recent_active = true;
      progress.add(id, std::move(added));
    }
    progress.find(id)->is_learner = next.config.is_learner(id);
  }
}

void leave_joint_if_due(State& raft, const Io& io) {
  if (!raft.is_leader() || !raft.cluster.auto_leave) return;
  /// Go on only if the change into the joint configuration is applied.
  if (raft.log.applied() < raft.leader().pending_conf_index) return;
  // The proposal is refused during a leadership transfer. The next applied entry then tries again.
  raftpb::Entry leave;
  leave.type = raftpb::EntryType::ConfChangeV2;
  const Result<void> proposed = propose(raft, io, {leave});
  note_leaving_joint(raft, io, proposed);
}

}  // namespace orrery::raft
