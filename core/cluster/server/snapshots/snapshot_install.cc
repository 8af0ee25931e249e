#include "server/snapshots/snapshot_install.h"

#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "server/context.h"
#include "server/membership/zombie_members.h"
#include "server/simulator/bugs.h"
#include "server/startup/recover.h"

namespace orrery::server {
namespace {

using InstallPhase = InstallFrame::Phase;

// Returns the Raft snapshot from the apply lane's job. The keys are in the db file that came with it.
const raftpb::Snapshot& current_snapshot(const VolatileState& memory) {
  return memory.apply.jobs.front()->snapshot;
}

// No commit may run until the new store is in place, or a page of the old file could be written to the new one.
void rename(Context& context, InstallFrame& frame) {
  VolatileState& memory = context.memory;
  const raftpb::Snapshot& snapshot = current_snapshot(memory);
  if (snapshot.index <= memory.applied) {
    context.panic("unexpected leader snapshot from outdated index");
  }
  disk::Disk& disk = context.member.edit_disk();
  const std::string path = received_db_path(snapshot.index);
  if (!disk.exists(path)) {
    context.panic("failed to open snapshot backend: snap: snapshot file doesn't exist");
  }
  must(context, disk.rename(path, kDbPath), "failed to open snapshot backend");
  if (memory.batch_tx.free()) acquire(memory.batch_tx, LaneKind::Apply);
  frame.phase = InstallPhase::Open;
}

// Work in progress on the old store is dropped, and its callers time out.
void replace_store(Context& context, InstallFrame& frame) {
  VolatileState& memory = context.memory;
  if (memory.batch_tx.free()) acquire(memory.batch_tx, LaneKind::Apply);
  memory.backend = std::move(frame.backend);
  frame.backend = {};
  memory.compact = {};
  recover_store(context);
  acquire_watch_mutex(context, LaneKind::Apply);
  // The snapshot's writes were never applied here, so synced watchers must read them from history (etcd's Restore).
  if (follows(SafetyRule::ResyncAfterSnapshot)) memory.watches.restore();
  release_watch_mutex(context);
  arm_watch_loops(context);
  release_batch_tx(context);
  frame.phase = InstallPhase::Alarms;
}

// Reads the users and roles, and whether auth is enabled, from the new backend.
void replace_users(Context& context) {
  auth::AuthStore& users = context.memory.auth;
  const bool had_provider = users.enabled() && !users.provider_is_off();
  recover_auth(context);
  /// Bug #14571: the permission cache stays empty, so only root has access until a user or role changes.
  if (context.has_bug(Bug::AuthCacheNotRebuiltOnSnapshot)) users.bug_forget_permissions();
  /// Bug #13172: if the snapshot enables auth, the token provider is not started.
  if (context.has_bug(Bug::AuthRecoverKeepsTokenProviderOff) && users.enabled() && !had_provider) {
    users.bug_switch_provider_off();
  }
}

// The backend may be newer than the snapshot. The membership changes in between arrive again through the log, and must
// be validated against the snapshot's member list.
// from: etcd server/etcdserver/server.go (applySnapshot: v2store.Recovery)
void recover_v2_members(const Context& context, const raftpb::Snapshot& snapshot) {
  VolatileState& memory = context.memory;
  memory.v2_members = memory.membership;
  const auto before = members_in_snapshot(context, snapshot);
  if (!before) return;
  if (!are_same_members(*before, memory.membership)) memory.v2_members = *before;
  if (!context.has_correction(Correction::SnapshotsKeepRemovedIds)) return;
  if (before->removed() != memory.membership.removed()) memory.v2_members = *before;
}

void replace_members(Context& context, InstallFrame& frame) {
  recover_membership(context);
  meet_members(context);
  recover_v2_members(context, current_snapshot(context.memory));
  if (context.release_does(Change::SnapshotRepairsLearners) && context.memory.batch_tx.free()) {
    repair_learner_records(context);
  }
  if (context.release_does(Change::MembersComeFromV2Store)) take_members_from_v2_store(context);
  if (context.release_does(Change::RemovesZombieMembers) && context.memory.batch_tx.free()) {
    if (remove_zombie_members(context)) context.memory.backend.end_tx();
  }
  frame.phase = InstallPhase::Finish;
}

// etcd's applySnapshot does not call setAppliedIndex, so Status reports the old index until the next entry.
void keep_reported_index(Context& context) {
  if (!context.has_correction(Correction::StatusIgnoresInstalledSnapshots)) return;
  VolatileState& memory = context.memory;
  memory.applied_before_snapshot = memory.applied_before_snapshot.value_or(memory.applied);
}

// Advances the applied index last, which releases the reads and tokens that wait for it.
void finish(Context& context) {
  VolatileState& memory = context.memory;
  const raftpb::Snapshot& snapshot = current_snapshot(memory);
  keep_reported_index(context);
  recover_position(memory, snapshot);
  for (const std::uint64_t no : memory.waiting_for_apply) context.touch_handler(no);
  context.note("has the snapshot at {}, revision {}", snapshot.index.value(),
               memory.store.current_revision());
}

}  // namespace

std::string_view to_text(InstallFrame::Phase phase) {
  switch (phase) {
    case InstallPhase::Rename: return "rename";
    case InstallPhase::Open: return "open";
    case InstallPhase::Index: return "index";
    case InstallPhase::Lessor: return "lessor";
    case InstallPhase::Store: return "store";
    case InstallPhase::Alarms: return "alarms";
    case InstallPhase::Auth: return "auth";
    case InstallPhase::Members: return "members";
    case InstallPhase::Finish: return "finish";
  }
  return "";
}

// Rename waits for the Raft lane and the batch tx lock, and Store for the watch mutex.
Readiness readiness(const ConstContext& context, const InstallFrame& frame) {
  if (frame.phase == InstallPhase::Rename) {
    const std::uint64_t job = context.memory.apply.jobs.front()->no;
    /// True if the raft lane has it on disk.
    const bool persisted = context.memory.raft_lane.persisted_job >= job;
    if (!persisted) return kBlocked;
    /// Bug #20271: a defragmentation does not hold the backend's lock against a snapshot.
    if (context.has_bug(Bug::DefragUnlockedVsSnapshot) && bug_ignores_defrag_lock(context)) {
      return kReady;
    }
    return ready_if(batch_tx_is_free(context));
  }
  if (frame.phase == InstallPhase::Store) {
    /// Bug #20271: a defragmentation does not hold the backend's lock against a snapshot.
    if (context.has_bug(Bug::DefragUnlockedVsSnapshot) && bug_ignores_defrag_lock(context)) {
      return kBlocked;
    }
    return ready_if(watch_mutex_is_free(context));
  }
  return kReady;
}

bool run_frame(Context& context, InstallFrame& frame) {
  VolatileState& memory = context.memory;
  switch (frame.phase) {
    case InstallPhase::Rename: rename(context, frame); return false;
    case InstallPhase::Open:
      frame.backend = open_backend(context.effects, context.member.disk(), kDbPath);
      frame.phase = InstallPhase::Index;
      return false;
    case InstallPhase::Index:
      recover_index(memory, frame.backend);
      frame.phase = InstallPhase::Lessor;
      return false;
    case InstallPhase::Lessor:
      recover_lessor(context, frame.backend);
      frame.phase = InstallPhase::Store;
      return false;
    case InstallPhase::Store: replace_store(context, frame); return false;
    case InstallPhase::Alarms:
      recover_alarms(context);
      frame.phase = InstallPhase::Auth;
      return false;
    case InstallPhase::Auth:
      replace_users(context);
      frame.phase = InstallPhase::Members;
      return false;
    case InstallPhase::Members: replace_members(context, frame); return false;
    case InstallPhase::Finish: finish(context); return true;
  }
  return true;
}

}  // namespace orrery::server
