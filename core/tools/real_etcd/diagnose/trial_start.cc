#include "real_etcd/diagnose/trial_start.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "datadir/paths.h"
#include "real_etcd/diagnose/log_replay.h"

namespace orrery::diagnose {
namespace {

disk::Disk without_log(disk::Disk disk, std::string_view store) {
  disk.remove_all(datadir::kWalDir);
  for (const std::string& name : disk.list(datadir::kSnapDir, ".snap")) {
    (void)disk.remove(text("{}/{}", datadir::kSnapDir, name));
  }
  if (store != datadir::kDbPath) (void)disk.rename(store, datadir::kDbPath);
  return disk;
}

// `current` receives the index of each entry before it is applied.
void run_apply_lane(server::Effects& effects, server::Member& member,
                    std::vector<raftpb::Entry> entries, Index& current) {
  if (entries.empty()) return;
  CopyOnWrite<server::ApplyJob> job;
  job.edit().entries = std::move(entries);
  member.edit_running().apply.jobs.push_back(job);
  // No other lane runs, so this one never waits for a lock.
  while (!member.running().apply.jobs.empty()) {
    current = job->entries[member.running().apply.next_entry].index;
    server::run(effects, member, {.kind = server::LaneKind::Apply});
  }
}

}  // namespace

// etcd refuses to create a store beside one from the leader, which it would otherwise install.
disk::Disk disk_to_start(const DirectoryScan& one) {
  disk::Disk disk = one.disk;
  const SnapScan* const snapshot = start_snapshot(one);
  if (snapshot != nullptr && disk.exists(received_store_path(snapshot->index))) return disk;
  if (!disk.exists(datadir::kDbPath)) (void)disk.create(datadir::kDbPath);
  return disk;
}

void move_aside(disk::Disk& disk, const std::string& path) {
  disk.remove_all(path);
  (void)disk.remove(path);
}

server::Settings trial_settings() {
  server::Settings out;
  out.store.quota_bytes = -1;
  out.members.max_learners = UINT64_MAX;
  return out;
}

server::ClusterPlan trial_plan(const DirectoryScan& one, std::span<const DirectoryScan> all) {
  std::string version = one.store.version;
  for (const DirectoryScan& other : all) {
    if (version.empty()) version = other.store.version;
  }
  server::ClusterPlan out = server::plan_cluster(1, version_of(version));
  out.initial_members = 0;  // the log says who they were
  out.cluster_id = one.identity.cluster;
  if (one.identity.node != NodeId(0)) out.peers.front().id = one.identity.node;
  return out;
}

// Calls work(effects, entry being applied). Returns false, having recorded why, if the server stops.
template <class Work>
bool TrialStart::run(const DirectoryScan& one, Work work) {
  server::Effects effects(Nanos(0), 0, settings_, nullptr);
  Index entry;
  try {
    work(effects, entry);
    return true;
  } catch (const server::MemberPanic& panic) {
    check_ = interpret_panic(one, panic);
  } catch (const ContractViolation& violation) {
    check_ = {.obstacle = StartObstacle::Unchecked,
              .panic = "expected that " + violation.invariant()};
  }
  check_.entry = entry;
  member_.reset();
  return false;
}

TrialStart::TrialStart(const DirectoryScan& one, std::span<const DirectoryScan> all) {
  if (one.log.segments.empty()) {
    start_on_store(one);
    return;
  }
  settings_ = trial_settings();
  settings_.members.others_outside = true;
  server::Member& member = member_.emplace(1, trial_plan(one, all));
  member.edit_disk() = disk_to_start(one);
  run(one, [&](server::Effects& effects, Index& /*entry*/) { server::restart(effects, member); });
}

void TrialStart::start_on_store(const DirectoryScan& one) {
  if (one.store.bytes == 0) return;
  settings_ = trial_settings();
  server::Member member(1, trial_plan(one, {}));
  member.edit_disk() = without_log(one.disk, one.store.path);
  (void)wal::Wal::create(member.edit_disk(), datadir::kWalDir, "");
  run(one, [&](server::Effects& effects, Index& /*entry*/) { server::restart(effects, member); });
}

StartCheck TrialStart::try_store(const DirectoryScan& one) {
  TrialStart trial;
  trial.start_on_store(one);
  return trial.check_;
}

std::vector<raftpb::Entry> TrialStart::membership_changes(Index last) const {
  std::vector<raftpb::Entry> out;
  if (!member_) return out;
  const raft::Log& log = member_->running().raft.log();
  for (Index at = log.first_index(); at <= std::min(last, log.last_index()); ++at) {
    if (log.at(at).type != raftpb::EntryType::Normal) out.push_back(log.at(at));
  }
  return out;
}

void TrialStart::replay_membership(const DirectoryScan& one, Index last) {
  std::vector<raftpb::Entry> entries = membership_changes(last);
  std::optional<server::Member> member = std::exchange(member_, std::nullopt);
  if (!member) return;
  run(one, [&](server::Effects& effects, Index& entry) {
    run_apply_lane(effects, *member, std::move(entries), entry);
  });
}

std::optional<StoreScan> TrialStart::catch_up(const DirectoryScan& one,
                                              std::vector<raftpb::Entry> newer) {
  // Of the entries that the store has, the apply lane skips all but the membership changes.
  std::vector<raftpb::Entry> entries = membership_changes(one.store.applied);
  const Index last = newer.empty() ? one.store.applied : newer.back().index;
  std::ranges::move(newer, std::back_inserter(entries));
  std::optional<server::Member> member = std::exchange(member_, std::nullopt);
  const bool has_applied = member && run(one, [&](server::Effects& effects, Index& entry) {
                             run_apply_lane(effects, *member, std::move(entries), entry);
                           });
  if (!has_applied) return std::nullopt;
  if (last == one.store.applied) return one.store;
  auto closed = server::close(std::move(*member), settings_);
  StoreScan out;
  if (closed) out = directory_scan("", without_log(std::move(*closed), datadir::kDbPath)).store;
  if (!out.is_readable) {
    check_ = {.obstacle = StartObstacle::Unchecked,
              .panic = closed ? out.fault : closed.error().detail};
    return std::nullopt;
  }
  out.applied = last;  // 3.4 saves it only with a change
  return out;
}

}  // namespace orrery::diagnose
