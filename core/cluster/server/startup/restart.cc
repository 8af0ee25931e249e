// A restart: how a member finds its place again, with nothing but its disk.
//
// The disk has three things, which were last written at different moments:
// - The WAL has Raft's term, vote and entries, including all that this member has acknowledged.
// - The backend has the result of applying the log up to its consistent index, which may be some way behind.
// - A snapshot file marks the point up to which the log may have been discarded. It has no keys. The backend is
//   committed before a snapshot is taken, so it has everything up to there.
//
//                  snapshot           consistent index          commit index              last entry
//   log:  - - - - - - |----------------------|-----------------------|-------------------------|
//          discarded    replayed and skipped   replayed and applied    kept until a leader decides
//
// restart(), below, loads them in four steps:
// 1. Find the newest snapshot.
// 2. Open the backend, and rebuild from it the consistent index, leases, key index, users, alarms and members.
// 3. Read the WAL from that snapshot on, and give Raft its term, vote and entries.
// 4. Start the timers.
// It applies nothing. The member is simply a follower whose applied index is the snapshot's. Raft hands it all later
// committed entries as if they were new, and the apply lane skips those up to the consistent index. So recovery needs
// no code of its own beyond loading, and a crash during it is a crash like any other.
//
// Example: a cluster of one has acknowledged three puts, entries 3 to 5, and crashes when its backend has committed
// only two. There is no snapshot yet. Entry 6 is the empty one with which the member begins its new term.
//
//                                   last entry  applied  consistent index  revision
//   before the crash                5           5        5                 4
//   after restart()                 5           0        4                 3
//   the first two puts are skipped  5           4        4                 3
//   the third is applied again      6           5        5                 4
//
// recover.cc has the parts of step 2, which the installation of a leader's snapshot needs too.
//
//   from: etcd server/etcdserver/bootstrap.go (bootstrap), server.go (NewServer)
#include <utility>

#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/force_new_cluster.h"
#include "proto/walpb.h"
#include "server/startup/recover.h"
#include "server/startup/start_checks.h"
#include "wal/snap.h"

namespace orrery::server {
namespace {

// -- 1. The snapshot

// A .snap file counts only if the WAL records it, at or below its saved commit index. A crash may have interrupted the
// saving of any other.
std::optional<raftpb::Snapshot> load_snapshot(Effects& effects, Member& member) {
  const auto known = must(effects, wal::valid_snapshots(member.disk(), kWalDir), "open WAL",
                          StopReason::UnreadableWal);
  return wal::load_newest_snap(member.edit_disk(), kSnapDir, known).snapshot;
}

// -- 2. The backend

// Removes the files of a snapshot transfer or a defragmentation that the crash interrupted.
void remove_leftovers(const Context& context) {
  disk::Disk& disk = context.member.edit_disk();
  for (const std::string& name : disk.list(kSnapDir)) {
    /// Bug #11613: the file `name` stays, and the next defragmentation keeps its records.
    if (context.has_bug(Bug::DefragReusesTmpFile) && name.starts_with("db.tmp")) continue;
    if (!name.starts_with("tmp") && !name.starts_with("db.tmp")) continue;
    (void)disk.remove(text("{}/{}", kSnapDir, name));  // one that stays does no harm
  }
}

// The backend can be older than the snapshot in one case. The snapshot came from the leader, and the member crashed
// before the file that came with it had replaced its own. The replacement is then completed here.
// from: etcd server/storage/backend.go (RecoverSnapshotBackend)
backend::Backend open_newest_backend(const Effects& effects, Member& member,
                                     const std::optional<raftpb::Snapshot>& snapshot) {
  backend::Backend found = open_backend(effects, member.disk(), kDbPath);
  if (!snapshot || snapshot->index <= consistent_index_of(found)) return found;
  const std::string path = received_db_path(snapshot->index);
  disk::Disk& disk = member.edit_disk();
  if (!disk.exists(path)) {
    effects.panic("failed to recover v3 backend from snapshot: snap: snapshot file doesn't exist");
  }
  must(effects, disk.rename(path, kDbPath), "recover v3 backend from snapshot");
  return open_backend(effects, disk, kDbPath);
}

void open_db(Context& context, const std::optional<raftpb::Snapshot>& snapshot) {
  VolatileState& memory = context.memory;
  const Behavior& behavior = context.behavior();
  memory.store = mvcc::Store({.bugs = behavior.bugs, .changes = behavior.changes});
  memory.watches = watch::WatchStore({}, {behavior.bugs});
  remove_leftovers(context);
  recreate_empty_backend(context);
  memory.backend = open_newest_backend(context.effects, context.member, snapshot);

  recover_index(memory, memory.backend);
  recover_lessor(context, memory.backend);  // before the store, which attaches keys to their leases
  recover_store(context);
  recover_auth(context);
  /// Bug #14355: the permission cache stays empty, so only root has access until a user or role changes.
  if (context.has_bug(Bug::AuthCacheNotRebuiltOnRestart)) memory.auth.bug_forget_permissions();
  recover_alarms(context);
  recover_membership(context);
  reconcile_member_lists(context, snapshot);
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
  if (!context.has_correction(Correction::RemovedLeaderConfirmsReads))
    config.lacked_corrections.add(Correction::RemovedLeaderConfirmsReads);
  return config;
}

void open_wal(Context& context, std::optional<raftpb::Snapshot> snapshot) {
  const Effects& effects = context.effects;
  VolatileState& memory = context.memory;
  walpb::Snapshot at;  // where to begin reading
  if (snapshot) at = {snapshot->index, snapshot->term, {}};
  // A crash can tear the last record. It was never synced or acknowledged, so cutting it off is safe, and the member
  // could not start otherwise (etcd's wal.Repair).
  const auto read = follows(SafetyRule::RepairTornWal) ? wal::open_repairing : wal::Wal::open;
  const wal::ReaderBugs bugs{context.behavior().bugs};
  auto opened = must(effects, read(context.member.edit_disk(), kWalDir, at, {}, bugs), "open WAL",
                     StopReason::UnreadableWal);
  memory.wal = std::move(opened.wal);
  memory.saved_hard_state = opened.hard_state;

  raft::Storage storage;
  if (snapshot) {
    recover_position(memory, *snapshot);
    must(effects, storage.apply_snapshot(std::move(*snapshot)), "load snapshot");
  }
  storage.set_hard_state(opened.hard_state);
  storage.append(opened.entries);
  memory.raft = raft::Raft(raft_config(context), std::move(storage), raft_io(context));
}

// -- 4. Timers and counters

void set_compactor_timer(const Context& context) {
  const CompactionSettings& settings = context.settings().compaction;
  Nanos& next = context.memory.compactor.next;
  if (settings.every == Nanos(0) && settings.keep_revisions == 0) {
    next = Nanos(0);
  } else if (next == Nanos(0)) {
    next = context.now() + seconds(1).value();
  }
}

void start_timers(const Context& context) {
  VolatileState& memory = context.memory;
  const Settings& settings = context.settings();
  const Nanos now = context.now();
  // Real members start at different moments, so their ticks are not aligned.
  const auto tick = static_cast<std::uint64_t>(settings.raft.tick.value());
  const std::uint64_t offset =
      below(context.effects.draw(Purpose::Schedule, context.member.no(), context.member.restarts()),
            tick);
  memory.node.next_tick = now + static_cast<std::int64_t>(offset + 1);
  memory.commit.next = next_tick_after(now, settings.store.commit_interval);
  memory.sync.next = next_tick_after(now, settings.watches.sync_interval);
  memory.victims.next = next_tick_after(now, settings.watches.victim_interval);
  memory.compactor.last = now;
  set_compactor_timer(context);
}

// An election timeout gives a leader the time to be heard. The only member of a cluster has none to wait for, so it
// skips all but one tick of the shortest timeout. Where the member list comes from the v2 store, it is still empty
// unless there is a snapshot.
// differs: etcd also skips these ticks at a lone member's first start, and all but two once a member is connected to
//          two peers. So a new or wholly restarted cluster has a leader up to 0.9 s sooner than in Orrery.
// from: etcd server/etcdserver/server.go (adjustTicks)
void advance_election_ticks(Context& context) {
  if (!context.has_correction(Correction::LoneMemberAdvancesTicks)) return;
  VolatileState& memory = context.memory;
  const Membership* known = &memory.membership;
  if (context.release_does(Change::MembersComeFromV2Store)) known = &memory.v2_members;
  if (context.member.restarts() <= 1 || known->members().size() != 1) return;
  for (int tick = 1; tick < context.settings().raft.election_ticks; ++tick)
    memory.raft.tick(raft_io(context));
}

// The replayed entries carry request IDs from before the crash. If a new request had one of those, its handler would
// be woken with the result of another. So an ID consists of the member, the time of its start and a counter. Two
// simulated starts can have the same time, so the counter begins at 16 times the number of restarts.
// from: etcd pkg/idutil/id.go (Generator)
std::uint64_t first_request_id(const Context& context) {
  const Member& member = context.member;
  const std::uint64_t milliseconds =
      static_cast<std::uint64_t>(context.wall_clock().value()) / 1'000'000;
  return ((member.id().value() & 0xffffU) << 48U) | ((milliseconds & 0xffffffffffU) << 8U) |
         (member.restarts() << 4U);
}

// A restore, a wipe and a member's replacement also install a disk.
bool has_imported_data(const Member& member) {
  return member.installs() != 0 && !member.plan().is_recovered && !member.faults().is_damaged &&
         member.plan().replaced.empty();
}

// A restarted member keeps its port closed until it is in touch with the cluster again (client_port.h).
void prepare_for_clients(Context& context) {
  const Member& member = context.member;
  VolatileState& memory = context.memory;
  const bool is_first_start = member.restarts() <= 1;
  if (!is_first_start && !has_imported_data(member)) close_client_port(context);
  memory.next_request_id = first_request_id(context);
  memory.node.republishes = is_first_start && context.behavior().publishes_at_first_start;
  if (context.release_does(Change::RepublishesAtRestart) && !is_first_start)
    memory.node.republishes = true;
}

}  // namespace

// -- The restart

// It is one atomic step, since no lane exists yet that could interfere.
void restart(Effects& effects, Member& member) {
  choose_behavior(effects, member);
  member.count_restart();
  member.edit_faults().stopped_by_fault = false;
  member.edit_running() = VolatileState{};
  member.set_status(Status::Running);
  Context context(effects, member);
  try {
    std::optional<raftpb::Snapshot> snapshot = load_snapshot(effects, member);
    open_db(context, snapshot);
    open_wal(context, std::move(snapshot));
  } catch (const raft::Panic& panic) {
    effects.panic(panic.text);
  }
  meet_members(context);
  start_monitors(context);
  start_timers(context);
  advance_election_ticks(context);
  prepare_for_clients(context);
}

// -- What an operator can change about a start: the release, the settings, and --force-new-cluster

void choose_behavior(const Effects& effects, Member& member) {
  const ClusterPlan& plan = member.plan();
  const Settings& settings = effects.settings();
  const Behavior behavior = resolve_behavior(plan.release(), plan.bugs, plan.omitted_rules);
  member.set_behavior(as_recorded(behavior, plan.release(), settings.legacy,
                                  settings.raft.flips_pre_vote, settings.model()));
}

void adopt_settings(Effects& effects, Member& member) {
  const Context context(effects, member);
  const raft::Config config = raft_config(context);
  raft::State& raft = context.memory.raft.edit_state();
  // The member keeps its luck in the random timeout, and so its place among those that will campaign.
  raft.randomized_election_timeout =
      raft.randomized_election_timeout * config.election_ticks / raft.config.election_ticks;
  raft.config.election_ticks = config.election_ticks;
  raft.config.pre_vote = config.pre_vote;
  context.memory.auth.set_token_ttl(token_ttl_of(context));
  set_compactor_timer(context);
}

// differs: the simulator performs --force-new-cluster as one step on the disk, which also commits the removals. etcd
//          saves that commit index at its next election, so it forgets the index if it crashes before then.
Index force_new_cluster(Effects& effects, Member& member) {
  choose_behavior(effects, member);
  ClusterPlan plan = member.plan();
  plan.is_recovered = true;
  member.set_plan(std::move(plan));
  const Behavior& behavior = member.behavior();
  datadir::ForceNewClusterBugs bugs{behavior.bugs};
  if (!behavior.has_correction(Correction::ForcedStartChecksLog)) bugs.checks_log = false;
  recreate_empty_backend(effects, member, cluster_version_of(member.plan().version));
  const Index applied = consistent_index_of(open_backend(effects, member.disk(), kDbPath));
  return must(effects, datadir::force_new_cluster(member.edit_disk(), applied, bugs),
              "force a new cluster");
}

}  // namespace orrery::server
