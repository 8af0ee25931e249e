// Settings holds the timeouts and limits that all members of a world share, grouped by subject. Default values are
// omitted from saved runs, and those of newer settings from digests too.
//   note: fields() must keep the names and order with which the digests of saved runs were computed.
#pragma once

#include <cstdint>
#include <optional>

#include "base/digest.h"
#include "base/strong_types.h"
#include "compat/legacy/legacy_model.h"

namespace orrery::server {

struct RaftSettings {
  Nanos tick = millis(100);           // etcd: heartbeat interval
  int election_ticks = 10;            // etcd: election timeout / tick
  std::optional<bool> pre_vote = {};  // absent = the release's default
  bool flips_pre_vote = false;        // set only by old files (compat/legacy)
  // Entries in one AppendEntries, as in the paper's figures; 0 = as many as fit in a megabyte, as in etcd
  std::uint64_t max_append_entries = 0;

  Nanos election_timeout() const { return Nanos(election_ticks * tick.value()); }
  friend bool operator==(const RaftSettings&, const RaftSettings&) = default;
};

struct NetworkSettings {
  Nanos link_latency = Nanos(500'000);  // one way, between members
  Nanos link_jitter = Nanos(100'000);   // a random time below this is added
  Nanos call_latency = Nanos(200'000);  // one way, client to member

  friend bool operator==(const NetworkSettings&, const NetworkSettings&) = default;
};

struct DiskSettings {
  Nanos fsync_latency = Nanos(1'000'000);
  std::uint64_t max_wals = 5;       // 0 = all are kept
  std::uint64_t max_snapshots = 5;  // 0 = all are kept

  friend bool operator==(const DiskSettings&, const DiskSettings&) = default;
};

struct StoreSettings {
  Nanos commit_interval = millis(100);       // etcd: backend batch interval
  std::int64_t quota_bytes = 2'147'483'648;  // etcd: quota-backend-bytes; negative = off

  friend bool operator==(const StoreSettings&, const StoreSettings&) = default;
};

struct CompactionSettings {
  Nanos sleep = millis(10);         // the pause between two batches
  std::int64_t batch = 1000;        // records per batch
  Nanos every = Nanos(0);           // etcd: periodic auto-compaction; 0 = off
  std::int64_t keep_revisions = 0;  // etcd: auto-compaction by revisions; 0 = off

  friend bool operator==(const CompactionSettings&, const CompactionSettings&) = default;
};

struct SnapshotSettings {
  std::uint64_t count = 0;  // applied entries between snapshots; 0 = the release's default
  std::uint64_t catch_up_entries = 5000;  // entries kept before a snapshot, for slow followers
  Nanos release = seconds(30);            // etcd: releaseDelayAfterSnapshot
  Nanos timeout = seconds(5);             // etcd: snapResponseReadTimeout

  friend bool operator==(const SnapshotSettings&, const SnapshotSettings&) = default;
};

struct CallSettings {
  Nanos client_timeout = seconds(5);   // etcdctl --command-timeout
  Nanos request_timeout = seconds(7);  // server-side timeout: 5 s + 2 election timeouts
  Nanos read_index_retry = millis(500);
  std::uint64_t apply_gap = 5000;     // committed but not applied entries before calls are refused
  Nanos apply_warning = millis(100);  // an entry that takes longer to apply leaves a trace
  std::uint64_t max_txn_ops = 128;    // operations in one transaction
  std::uint64_t max_request_bytes = 1'572'864;  // of an encoded proposal

  friend bool operator==(const CallSettings&, const CallSettings&) = default;
};

struct WatchSettings {
  Nanos sync_interval = millis(100);
  Nanos victim_interval = millis(10);
  // The time between progress notifications to an idle watcher that asked for them, or 0 for none. etcd uses 10
  // minutes.
  Nanos progress_interval = Nanos(0);

  friend bool operator==(const WatchSettings&, const WatchSettings&) = default;
};

struct LeaseSettings {
  std::int64_t revoke_rate = 1000;  // leases per second
  Nanos retry = seconds(3);         // until an expired lease is proposed for revocation again
  bool checkpoints = false;         // etcd: feature LeaseCheckpoint
  bool keeps_checkpoints = false;   // etcd: feature LeaseCheckpointPersist, as 3.6 does by itself
  Nanos checkpoint_interval = seconds(300);

  friend bool operator==(const LeaseSettings&, const LeaseSettings&) = default;
};

struct UserSettings {
  std::int64_t token_ttl = 300;  // of simple tokens. units: seconds
  bool jwt_tokens = false;       // issue JWTs instead of simple tokens
  std::int64_t bcrypt_cost = 4;  // etcd: 10
  std::int64_t jwt_ttl = 300;    // units: seconds
  // A server for real clients sets this secret, so that its simple tokens do not follow from the run's seed.
  std::uint64_t token_seed = 0;

  friend bool operator==(const UserSettings&, const UserSettings&) = default;
};

struct MemberSettings {
  bool strict_reconfig = true;
  std::uint64_t max_learners = 1;
  // The other members run in other processes, as in `orrery etcd`. Packets to them leave the world, and theirs enter it
  // through the action Arrive (sim/action.h).
  bool others_outside = false;

  friend bool operator==(const MemberSettings&, const MemberSettings&) = default;
};

// When the members compare their hashes to detect corruption.
struct CheckSettings {
  bool at_start = false;   // a starting member compares its hash with its peers'
  Nanos every = Nanos(0);  // 0 = off
  // How often compaction hashes are compared; 0 = never. etcd uses one minute when the feature is on.
  Nanos compactions_every = Nanos(0);

  friend bool operator==(const CheckSettings&, const CheckSettings&) = default;
};

struct Settings {
  RaftSettings raft;
  NetworkSettings network;
  DiskSettings disk;
  StoreSettings store;
  CompactionSettings compaction;
  SnapshotSettings snapshots;
  CallSettings calls;
  WatchSettings watches;
  LeaseSettings leases;
  UserSettings users;
  MemberSettings members;
  CheckSettings checks;
  // Only old files change these two (compat/legacy).
  std::optional<LegacyModel> legacy;
  std::uint32_t model_unless_legacy = kServerModel;

  // The version of the simulated server.
  std::uint32_t model() const { return legacy ? 1 : model_unless_legacy; }
  bool hashes_prose() const { return digests_cover_prose(model()); }
  void set_model(std::uint32_t model) {
    legacy = model == 1 ? std::optional(LegacyModel{}) : std::nullopt;
    model_unless_legacy = model == 1 ? kServerModel : model;
  }

  template <class F>
  void fields(F&& f) const;
  friend bool operator==(const Settings&, const Settings&) = default;
};

template <class F>
void Settings::fields(F&& f) const {
  f("tick", raft.tick), f("election_ticks", raft.election_ticks);
  f("link_latency", network.link_latency), f("link_jitter", network.link_jitter);
  f("call_latency", network.call_latency), f("fsync_latency", disk.fsync_latency);
  f("commit_interval", store.commit_interval), f("watch_sync_interval", watches.sync_interval);
  f("victim_interval", watches.victim_interval), f("compaction_sleep", compaction.sleep);
  f("compaction_batch", compaction.batch), f("request_timeout", calls.request_timeout);
  f("read_index_retry", calls.read_index_retry), f("call_timeout", calls.client_timeout);
  f("apply_gap", calls.apply_gap), f("lease_revoke_rate", leases.revoke_rate);
  f("lease_retry", leases.retry), f("checkpoint_interval", leases.checkpoint_interval);
  f("lease_checkpoints", leases.checkpoints), f("token_ttl", users.token_ttl);
  f("jwt_tokens", users.jwt_tokens), f("bcrypt_cost", users.bcrypt_cost);
  f("quota_bytes", store.quota_bytes), f("snapshot_count", snapshots.count);
  f("catch_up_entries", snapshots.catch_up_entries), f("snapshot_release", snapshots.release);
  f("snapshot_timeout", snapshots.timeout), f("strict_reconfig", members.strict_reconfig);
  f("max_learners", members.max_learners), f("auto_compact_period", compaction.every);
  f("auto_compact_revisions", compaction.keep_revisions);
  f("initial_corrupt_check", checks.at_start), f("corrupt_check_time", checks.every);
  f("compact_hash_check_time", checks.compactions_every), f("apply_warning", calls.apply_warning);

  // These are visited only if they differ from the default, so that older saved runs keep their digests.
  const auto set = [&f]<class T>(const char* name, const T& value, const T& default_value) {
    if (value != default_value) f(name, value);
  };
  set("max_txn_ops", calls.max_txn_ops, CallSettings().max_txn_ops);
  set("max_request_bytes", calls.max_request_bytes, CallSettings().max_request_bytes);
  set("watch_progress_interval", watches.progress_interval, Nanos(0));
  set("max_wals", disk.max_wals, DiskSettings().max_wals);
  set("max_snapshots", disk.max_snapshots, DiskSettings().max_snapshots);
  set("flips_pre_vote", raft.flips_pre_vote, false);
  if (raft.pre_vote) f("pre_vote", *raft.pre_vote);
  set("jwt_ttl", users.jwt_ttl, UserSettings().jwt_ttl);
  set("token_seed", users.token_seed, std::uint64_t{0});
  set("max_append_entries", raft.max_append_entries, std::uint64_t{0});
  visit_model_fields(f, legacy, members.others_outside, leases.keeps_checkpoints);
}

}  // namespace orrery::server
