// Implements a member's life cycle: bootstrap, crash, panic and restart from its disk.
// from: etcd server/etcdserver/bootstrap.go, server.go (NewServer)
#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/big_endian.h"
#include "base/safety_rules.h"
#include "base/text.h"
#include "datadir/force_new_cluster.h"
#include "datadir/member_identity.h"
#include "datadir/v2_store.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "server/context.h"
#include "server/zombie_members.h"
#include "wal/snap.h"

namespace orrery::server {
namespace {

// Every member starts from the same log. What clients call, each publishes later for itself.
std::vector<raftpb::Entry> bootstrap_entries(const ClusterPlan& plan) {
  std::vector<rpc::Member> members;
  members.reserve(plan.peers.size());
  for (const ClusterPlan::Peer& peer : plan.peers) {
    members.push_back(
        {.id = peer.id, .name = peer.name, .peer_urls = peer.peer_urls(), .client_urls = {}});
  }
  std::ranges::sort(members, {}, &rpc::Member::id);
  return datadir::founding_entries(members);
}

void make_wal(Effects& step, Member& member, bool is_founder) {
  const Bytes metadata = walpb::encode(
      walpb::Metadata{.node_id = member.id(), .cluster_id = member.plan().cluster_id});
  auto wal = must(step, wal::Wal::create(member.edit_disk(), kWalDir, metadata), "create WAL");
  if (!is_founder) return;
  const std::vector<raftpb::Entry> entries = bootstrap_entries(member.plan());
  const raftpb::HardState state{.term = Term(1), .vote = NodeId(0), .commit = entries.back().index};
  (void)must(step, wal.write(member.edit_disk(), entries, state), "write WAL");
  must(step, wal.sync(member.edit_disk()), "sync WAL");
}

// Of a cluster that is here as a whole much is known at once. Where others live outside, now or later, the log says it:
// each member for itself what clients call it, and the leader which version all speak.
void write_members(Member& member, bool is_whole) {
  VolatileState& run = member.edit_running();
  for (rpc::Member& row : initial_members(member.plan())) {
    if (!is_whole) row.client_urls.clear();
    run.backend.put(backend::Bucket::Members, text("{:x}", row.id.value()),
                    Blob(datadir::to_json(row)));
  }
  if (is_whole) {
    run.backend.put(backend::Bucket::Cluster, kClusterVersionKey,
                    Blob(cluster_version_of(member.plan().version)));
  }
  // Later releases have it from their first user or role on: see AuthStore::bump.
  if (member.behavior().storage.bootstraps_auth_revision) {
    run.backend.put(backend::Bucket::Auth, "authRevision", Blob(big_endian(std::uint64_t{1})));
  }
  run.backend.end_tx();
}

// A backend whose ten buckets are committed, and its file.
void make_db(Effects& step, Member& member) {
  disk::Disk& disk = member.edit_disk();
  must(step, disk.create(kDbPath), "create db");
  std::uint64_t number = 0;
  for (const Blob& page : backend::Backend::initial_pages()) {
    must(step, disk.write_block(kDbPath, number++, page), "write db");
  }
  must(step, disk.fsync(kDbPath), "sync db");
  disk.sync_dir(kSnapDir);
  Context context(step, member);
  const bool is_whole = !step.settings().members.others_outside;
  write_members(member, is_whole);
  // All members of a live cluster are of one release.
  if (is_whole && member.behavior().storage.writes_storage_version) {
    context.run.backend.put(backend::Bucket::Meta, "storageVersion",
                            Blob(cluster_version_of(member.plan().version)));
  }
  commit_at_once(context);
}

// A crash may have come between a snapshot's record in the log and its file's taking the db's place.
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

// Leftovers of a file that was being received or defragmented.
void remove_leftovers(Member& member) {
  disk::Disk& disk = member.edit_disk();
  const bool keeps = member.behavior().has(Bug::DefragReusesTmpFile);
  for (const std::string& name : disk.list(kSnapDir)) {
    if (!name.starts_with("tmp") && (keeps || !name.starts_with("db.tmp"))) continue;
    (void)disk.remove(text("{}/{}", kSnapDir, name));  // one that stays does no harm
  }
}

// Configuration changes in the log are validated again, against the membership at the start of the log.
void recover_logged(VolatileState& run, const ClusterPlan& plan,
                    const std::optional<raftpb::Snapshot>& snapshot) {
  if (!snapshot) {
    for (const rpc::Member& one : initial_members(plan)) run.logged.restore_member(one);
    return;
  }
  const auto members = datadir::read_v2_members(snapshot->data.view());
  if (!members) {
    run.logged = run.membership;  // a snapshot without a v2 store
    return;
  }
  for (const rpc::Member& one : *members) run.logged.restore_member(one);
}

// Takes learner status from the log, because the stored records may be wrong (etcd #19557).
void take_learners_from_log(VolatileState& run) {
  std::vector<rpc::Member> members = run.membership.list();
  for (rpc::Member& one : members) {
    if (run.logged.find(one.id) == nullptr) continue;
    one.is_learner = run.logged.is_learner(one.id);
    run.membership.restore_member(one);
  }
}

// from: etcd server/etcdserver/api/membership/cluster.go (mustDetectDowngrade)
void refuse_older_binary(const Effects& step, const Member& member) {
  const Membership& members = member.running().membership;
  const std::string own = cluster_version_of(member.plan().version);
  if (members.version().empty() || !is_older(own, members.version())) return;
  const bool wanted = members.downgrade().enabled && members.downgrade().target_version == own;
  if (wanted) return;
  const std::string_view before = member.behavior().cluster.supports_downgrade
                                      ? "invalid downgrade"
                                      : "cluster cannot be downgraded";
  step.panic(text("{}; server version is lower than determined cluster version", before));
}

void open_db(Effects& step, Member& member, const std::optional<raftpb::Snapshot>& snapshot) {
  Context context(step, member);
  VolatileState& run = context.run;
  remove_leftovers(member);
  run.backend = open_newest_backend(step, member, snapshot);
  recover_index(run, run.backend);
  recover_lessor(context, run.backend);
  recover_store(context);
  recover_auth(context);
  // etcd #14355: the permission cache stays empty, so only root has access until a user or role changes.
  if (context.has(Bug::AuthCacheNotRebuiltOnRestart)) run.auth.forget_permissions();
  recover_alarms(context);
  recover_membership(context);
  refuse_older_binary(step, member);
  recover_logged(run, member.plan(), snapshot);
  if (member.behavior().cluster.learners_come_from_log) take_learners_from_log(run);
  take_members_from_v2_store(context);
  const ClusterBehavior& cluster = member.behavior().cluster;
  run.node.tells_again =
      member.restarts() > 1 ? cluster.republishes_at_restart : cluster.republishes_at_first_start;
}

raft::Config raft_config(const Effects& step, const Member& member) {
  raft::Config config;
  config.id = member.id();
  config.election_ticks = step.settings().raft.election_ticks;
  config.pre_vote = step.settings().raft.pre_vote.value_or(
      member.behavior().cluster.pre_vote_by_default != step.settings().raft.flips_pre_vote);
  config.check_quorum = true;
  config.max_entries_per_msg = step.settings().raft.max_append_entries;
  config.bugs = member.behavior().raft_bugs;
  return config;
}

// The newest .snap file the log vouches for: before it, the log may be gone.
std::optional<raftpb::Snapshot> load_snapshot(Effects& step, Member& member) {
  const auto known = must(step, wal::valid_snapshots(member.disk(), kWalDir), "open WAL");
  return wal::load_newest_snap(member.edit_disk(), kSnapDir, known).snapshot;
}

void open_wal(Effects& step, Member& member, std::optional<raftpb::Snapshot> snapshot) {
  VolatileState& run = member.edit_running();
  walpb::Snapshot at;
  if (snapshot) at = {snapshot->index, snapshot->term, {}};
  Context context(step, member);
  // A crash can tear the last record. It was never synced or acknowledged, so cutting it off is safe, and the member
  // could not start otherwise (etcd's wal.Repair).
  const auto read = context.keeps(SafetyRule::RepairTornWal) ? wal::open_repairing : wal::Wal::open;
  auto opened = must(step, read(member.edit_disk(), kWalDir, at, {}), "open WAL");
  run.wal = std::move(opened.wal);
  run.saved_hard_state = opened.hard_state;
  raft::Storage storage;
  if (snapshot) {
    recover_position(run, *snapshot);
    must(step, storage.apply_snapshot(std::move(*snapshot)), "load snapshot");
  }
  storage.set_hard_state(opened.hard_state);
  storage.append(opened.entries);
  run.raft = raft::Raft(raft_config(step, member), std::move(storage), raft_io(context));
}

// Ids never repeat over restarts: member, time of start, counter. from: etcd pkg/idutil (Generator)
std::uint64_t first_request_id(const Effects& step, const Member& member) {
  const Nanos wall_clock = step.now() + member.faults().wall_offset.value();
  const std::uint64_t milliseconds = static_cast<std::uint64_t>(wall_clock.value()) / 1'000'000;
  return ((member.id().value() & 0xffffU) << 48U) | ((milliseconds & 0xffffffffffU) << 8U) |
         (member.restarts() << 4U);
}

// etcd stops on purpose when it cannot write or finds its data damaged, because continuing could lose more.
bool is_reaction_to_fault(const Member& member, std::string_view text) {
  return member.faults().is_damaged || text.starts_with("failpoint panic: ") ||
         text.ends_with(disk::kNoSpace) || text.ends_with(disk::kIoError);
}

void choose_behavior(const Effects& step, Member& member) {
  const ClusterPlan& plan = member.plan();
  member.set_behavior(
      resolve_behavior(plan.release(), plan.bugs, step.settings().legacy, plan.omitted_rules));
}

}  // namespace

void boot(Effects& step, Member& member) {
  choose_behavior(step, member);
  make_wal(step, member, true);
  make_db(step, member);
  restart(step, member);
}

void join(Effects& step, Member& member) {
  step.guards().trace_call();
  choose_behavior(step, member);
  make_wal(step, member, false);
  make_db(step, member);
  restart(step, member);
}

void crash(Member& member, const disk::CrashOutcome& survivors) {
  member.edit_disk().crash(survivors);
  member.edit_faults().end_process();
  member.edit_running() = VolatileState{};
  member.set_status(Status::Down);
}

void install(Member& member, disk::Disk disk, ClusterPlan plan) {
  member.edit_running() = VolatileState{};
  member.set_status(Status::Down);
  member.edit_disk() = std::move(disk);
  member.edit_faults() = {.fsync_latency = {},
                          .wall_offset = member.faults().wall_offset,
                          .failpoints = {},
                          .sleeping = {}};
  member.set_plan(std::move(plan));
  member.count_install();
}

void panic(Member& member, const std::string& text) {
  // A panicking process writes nothing more; the page cache belongs to the machine, which lives on.
  member.edit_running() = VolatileState{};
  member.set_status(Status::Panicked, text);
  member.edit_faults().end_process();
  if (!is_reaction_to_fault(member, text)) return;
  member.edit_faults().stopped_by_fault = true;
  // The kernel writes the dirty pages back. Otherwise the next process would take unsynced entries for durable ones.
  member.edit_disk().crash({.writes = disk::KeepAll{}, .files = {}, .names = {}});
}

Index force_new_cluster(Effects& step, Member& member) {
  choose_behavior(step, member);
  ClusterPlan plan = member.plan();
  plan.is_recovered = true;
  member.set_plan(std::move(plan));
  const datadir::ForceNewClusterBugs bugs{
      .ignores_applied = member.behavior().has(Bug::ForceNewClusterIgnoresApplied),
      .keeps_learners = member.behavior().has(Bug::ForceNewClusterKeepsLearners)};
  const Index applied = consistent_index_of(open_backend(step, member.disk(), kDbPath));
  return must(step, datadir::leave_alone(member.edit_disk(), applied, bugs), "force a new cluster");
}

void restart(Effects& step, Member& member) {
  step.guards().trace_call();
  choose_behavior(step, member);
  member.count_restart();
  member.edit_faults().stopped_by_fault = false;
  member.edit_running() = VolatileState{};
  member.set_status(Status::Running);
  VolatileState& run = member.edit_running();
  run.store = mvcc::Store(member.behavior().store_rules);
  run.watches = watch::WatchStore({}, member.behavior().watch_bugs);
  try {
    std::optional<raftpb::Snapshot> snapshot = load_snapshot(step, member);
    open_db(step, member, snapshot);
    open_wal(step, member, std::move(snapshot));
  } catch (const raft::Panic& panic) {
    step.panic(panic.text);
  }
  Context context(step, member);
  meet_members(context);
  start_monitors(context);
  const Nanos now = step.now();
  run.next_request_id = first_request_id(step, member);
  // Members do not tick in step: each started at its own moment.
  const auto tick = static_cast<std::uint64_t>(step.settings().raft.tick.value());
  const std::uint64_t offset =
      below(step.draw(Purpose::Schedule, member.no(), member.restarts()), tick);
  run.node.next_tick = now + static_cast<std::int64_t>(offset + 1);
  run.commit.next = next_tick_after(now, step.settings().store.commit_interval);
  run.sync.next = next_tick_after(now, step.settings().watches.sync_interval);
  run.victims.next = next_tick_after(now, step.settings().watches.victim_interval);
  run.compactor.last = now;
  if (step.settings().compaction.every != Nanos(0) ||
      step.settings().compaction.keep_revisions != 0) {
    run.compactor.next = now + seconds(1).value();
  }
}

// What it is asked for at its end: nothing that it holds is left in memory alone.
// from: etcd server/etcdserver/server.go (Cleanup), server/storage/backend/backend.go (Close)
Result<disk::Disk> close(Member member, const Settings& settings) {
  const Guards quiet;
  Effects step(Nanos(0), 0, settings, quiet, nullptr);
  Context context(step, member);
  try {
    must(context, context.run.wal.sync(member.edit_disk()), "cannot sync the log");
    const Lock& batch = context.run.batch_tx;
    // Any other holder of the batch lock is in the middle of a transaction.
    if (batch.free() || batch.owner == LaneKind::Commit) {
      do {
        run_commit(context);
      } while (context.run.commit.commit);
    }
  } catch (const MemberPanic& panic) {
    return fail(Errc::Io, panic.text);
  }
  return member.disk();
}

}  // namespace orrery::server
