// Starts a member from its disk. restart(), near the end, does it in one step:
// 1. Load the newest Raft snapshot that the WAL records.
// 2. Open the backend, and rebuild from it the consistent index, leases, key index, users, alarms and members.
// 3. Read the WAL from that snapshot on, cutting off a torn last record, and give Raft its term, vote and entries.
// 4. Start the timers.
// The member is now a follower whose applied index is the snapshot's. Raft hands it all later committed entries again,
// and the apply lane skips those up to the consistent index, which the backend already has.
//   from: etcd server/etcdserver/bootstrap.go (bootstrap), server.go (NewServer)
#include <utility>

#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/force_new_cluster.h"
#include "datadir/v2_store.h"
#include "proto/walpb.h"
#include "server/context.h"
#include "server/start_checks.h"
#include "server/zombie_members.h"
#include "wal/snap.h"

namespace orrery::server {
namespace {

// -- 1. The snapshot

// A .snap file counts only if the WAL records it, because a crash may have left it incomplete.
std::optional<raftpb::Snapshot> load_snapshot(Effects& step, Member& member) {
  const auto known = must(step, wal::valid_snapshots(member.disk(), kWalDir), "open WAL");
  return wal::load_newest_snap(member.edit_disk(), kSnapDir, known).snapshot;
}

// -- 2. The backend

// Removes the files of a snapshot transfer or a defragmentation that was interrupted.
void remove_leftovers(const Context& context) {
  disk::Disk& disk = context.member.edit_disk();
  for (const std::string& name : disk.list(kSnapDir)) {
    // etcd #11613: the next defragmentation finds the file, and keeps its records.
    if (context.has_bug(Bug::DefragReusesTmpFile) && name.starts_with("db.tmp")) continue;
    if (!name.starts_with("tmp") && !name.starts_with("db.tmp")) continue;
    (void)disk.remove(text("{}/{}", kSnapDir, name));  // one that stays does no harm
  }
}

// A member may have crashed after the WAL recorded a snapshot from the leader, but before the file that came with it
// replaced the backend. The replacement is then completed here.
// from: etcd server/storage/backend.go (RecoverSnapshotBackend)
backend::Backend open_newest_backend(const Effects& step, Member& member,
                                     const std::optional<raftpb::Snapshot>& snapshot) {
  backend::Backend found = open_backend(step, member.disk(), kDbPath);
  if (!snapshot || snapshot->index <= consistent_index_of(found)) return found;
  const std::string path = received_db_path(snapshot->index);
  disk::Disk& disk = member.edit_disk();
  if (!disk.exists(path)) {
    step.panic("failed to recover v3 backend from snapshot: snap: snapshot file doesn't exist");
  }
  must(step, disk.rename(path, kDbPath), "recover v3 backend from snapshot");
  return open_backend(step, disk, kDbPath);
}

// Configuration changes in the log are validated again, against the membership at the start of the log.
void recover_v2_members(VolatileState& run, const ClusterPlan& plan,
                        const std::optional<raftpb::Snapshot>& snapshot) {
  if (!snapshot) {
    for (const rpc::Member& one : initial_members(plan)) run.v2_members.restore_member(one);
    return;
  }
  const auto members = datadir::read_v2_members(snapshot->data.view());
  if (!members) {
    run.v2_members = run.membership;  // a snapshot without a v2 store
    return;
  }
  for (const rpc::Member& one : *members) run.v2_members.restore_member(one);
}

// Takes learner status from the log, because the stored records may be wrong (etcd #19557).
void take_learners_from_v2_store(VolatileState& run) {
  std::vector<rpc::Member> members = run.membership.list();
  for (rpc::Member& one : members) {
    if (run.v2_members.find(one.id) == nullptr) continue;
    one.is_learner = run.v2_members.is_learner(one.id);
    run.membership.restore_member(one);
  }
}

void open_db(Context& context, const std::optional<raftpb::Snapshot>& snapshot) {
  VolatileState& run = context.run;
  const Behavior& behavior = context.behavior();
  run.store = mvcc::Store({.bugs = behavior.bugs, .changes = behavior.changes});
  run.watches = watch::WatchStore({}, {behavior.bugs});
  remove_leftovers(context);
  if (context.release_does(Change::EmptyBackendIsRecreated)) recreate_empty_backend(context);
  run.backend = open_newest_backend(context.step, context.member, snapshot);
  recover_index(run, run.backend);
  recover_lessor(context, run.backend);
  recover_store(context);
  recover_auth(context);
  // etcd #14355: the permission cache stays empty, so only root has access until a user or role changes.
  if (context.has_bug(Bug::AuthCacheNotRebuiltOnRestart)) run.auth.bug_forget_permissions();
  recover_alarms(context);
  recover_membership(context);
  recover_v2_members(run, context.member.plan(), snapshot);
  if (snapshot && repairs_learners_at_start(context)) repair_learner_records(context);
  check_may_restart(context);
  if (context.release_does(Change::LearnersComeFromV2Store)) take_learners_from_v2_store(run);
  if (context.release_does(Change::MembersComeFromV2Store)) take_members_from_v2_store(context);
}

// -- 3. The WAL

raft::Config raft_config(const Context& context) {
  const RaftSettings& settings = context.settings().raft;
  raft::Config config;
  config.id = context.member.id();
  config.election_ticks = settings.election_ticks;
  if (context.release_does(Change::PreVoteByDefault)) config.pre_vote = true;
  if (settings.pre_vote) config.pre_vote = *settings.pre_vote;
  config.check_quorum = true;
  config.max_entries_per_msg = settings.max_append_entries;
  config.bugs = {context.behavior().bugs};
  return config;
}

void open_wal(Context& context, std::optional<raftpb::Snapshot> snapshot) {
  const Effects& step = context.step;
  VolatileState& run = context.run;
  walpb::Snapshot at;
  if (snapshot) at = {snapshot->index, snapshot->term, {}};
  // A crash can tear the last record. It was never synced or acknowledged, so cutting it off is safe, and the member
  // could not start otherwise (etcd's wal.Repair).
  const auto read = context.rule(SafetyRule::RepairTornWal) ? wal::open_repairing : wal::Wal::open;
  auto opened = must(step, read(context.member.edit_disk(), kWalDir, at, {}), "open WAL");
  run.wal = std::move(opened.wal);
  run.saved_hard_state = opened.hard_state;
  raft::Storage storage;
  if (snapshot) {
    recover_position(run, *snapshot);
    must(step, storage.apply_snapshot(std::move(*snapshot)), "load snapshot");
  }
  storage.set_hard_state(opened.hard_state);
  storage.append(opened.entries);
  run.raft = raft::Raft(raft_config(context), std::move(storage), raft_io(context));
}

// -- 4. Timers and counters

// A request ID consists of the member, the time of its start and a counter, so that it differs after a restart. Two
// simulated starts can have the same time, so the counter begins at 16 times the number of restarts.
// from: etcd pkg/idutil/id.go (Generator)
std::uint64_t first_request_id(const Context& context) {
  const Member& member = context.member;
  const std::uint64_t milliseconds =
      static_cast<std::uint64_t>(context.wall_clock().value()) / 1'000'000;
  return ((member.id().value() & 0xffffU) << 48U) | ((milliseconds & 0xffffffffffU) << 8U) |
         (member.restarts() << 4U);
}

void start_timers(const Context& context) {
  VolatileState& run = context.run;
  const Settings& settings = context.settings();
  const Nanos now = context.now();
  // Real members start at different moments, so their ticks are not aligned.
  const auto tick = static_cast<std::uint64_t>(settings.raft.tick.value());
  const std::uint64_t offset = below(
      context.step.draw(Purpose::Schedule, context.member.no(), context.member.restarts()), tick);
  run.node.next_tick = now + static_cast<std::int64_t>(offset + 1);
  run.commit.next = next_tick_after(now, settings.store.commit_interval);
  run.sync.next = next_tick_after(now, settings.watches.sync_interval);
  run.victims.next = next_tick_after(now, settings.watches.victim_interval);
  run.compactor.last = now;
  if (settings.compaction.every != Nanos(0) || settings.compaction.keep_revisions != 0) {
    run.compactor.next = now + seconds(1).value();
  }
}

}  // namespace

void choose_behavior(const Effects& step, Member& member) {
  const ClusterPlan& plan = member.plan();
  const Settings& settings = step.settings();
  const Behavior behavior = resolve_behavior(plan.release(), plan.bugs, plan.omitted_rules);
  member.set_behavior(as_recorded(behavior, plan.release(), settings.legacy,
                                  settings.raft.flips_pre_vote, settings.model()));
}

void restart(Effects& step, Member& member) {
  step.guards().trace_call();
  choose_behavior(step, member);
  member.count_restart();
  member.edit_faults().stopped_by_fault = false;
  member.edit_running() = VolatileState{};
  member.set_status(Status::Running);
  Context context(step, member);
  try {
    std::optional<raftpb::Snapshot> snapshot = load_snapshot(step, member);
    open_db(context, snapshot);
    open_wal(context, std::move(snapshot));
  } catch (const raft::Panic& panic) {
    step.panic(panic.text);
  }
  meet_members(context);
  start_monitors(context);
  start_timers(context);
  context.run.next_request_id = first_request_id(context);
  context.run.node.republishes =
      member.restarts() <= 1 && context.behavior().publishes_at_first_start;
  if (context.release_does(Change::RepublishesAtRestart) && member.restarts() > 1) {
    context.run.node.republishes = true;
  }
}

// differs: the simulator performs --force-new-cluster as one step on the disk, which also commits the removals. etcd
//          saves that commit index at its next election, so it forgets the index if it crashes before then.
Index force_new_cluster(Effects& step, Member& member) {
  choose_behavior(step, member);
  ClusterPlan plan = member.plan();
  plan.is_recovered = true;
  member.set_plan(std::move(plan));
  const datadir::ForceNewClusterBugs bugs{member.behavior().bugs};
  recreate_empty_backend(step, member, cluster_version_of(member.plan().version));
  const Index applied = consistent_index_of(open_backend(step, member.disk(), kDbPath));
  return must(step, datadir::force_new_cluster(member.edit_disk(), applied, bugs),
              "force a new cluster");
}

}  // namespace orrery::server
