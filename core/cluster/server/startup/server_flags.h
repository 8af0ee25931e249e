// Lists the flags of `etcd` that change a member's Settings. The script commands `cluster` and `restart` and the
// program `orrery etcd` all build their flags from this table, so a flag means the same in each of them.
//   from: etcd server/embed/config.go (Config, AddFlags, Validate)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "server/settings.h"

namespace orrery::server {

// The flags' values in etcd's units, with etcd's defaults.
struct ServerOptions {
  std::int64_t quota_backend_bytes = 0;
  std::uint64_t snapshot_count = 0;  // 0 = the release's default
  std::uint64_t catch_up_entries = 5'000;
  std::uint64_t max_wals = 5;       // 0 = all are kept
  std::uint64_t max_snapshots = 5;  // 0 = all are kept
  Nanos backend_batch_interval;     // 0 = the default
  std::string auto_compaction_mode = "periodic";
  std::string auto_compaction_retention = "0";
  std::int64_t compaction_batch_limit = 1'000;
  Nanos compaction_sleep_interval = millis(10);
  std::uint32_t heartbeat_interval = 100;  // units: milliseconds
  std::uint32_t election_timeout = 1'000;  // units: milliseconds
  std::optional<bool> pre_vote;            // absent = the release's default
  std::uint64_t max_append_entries = 0;
  std::uint64_t max_learners = 1;
  bool strict_reconfig_check = true;
  std::uint64_t max_txn_ops = 128;
  std::uint64_t max_request_bytes = 1'572'864;
  Nanos watch_progress_interval = seconds(600);
  Nanos warning_apply_duration = millis(100);
  std::string token_type = "simple";
  std::uint32_t auth_token_ttl = 300;  // units: seconds
  std::uint32_t bcrypt_cost = 10;
  bool lease_checkpoint = false;
  bool lease_checkpoint_persist = false;
  bool initial_corrupt_check = false;
  Nanos corrupt_check_time;
  bool compact_hash_check = false;
  Nanos compact_hash_check_time = seconds(60);
};

struct ServerFlagRow {
  std::string_view name;
  // The minor versions that have this name: "67" = 3.6 and 3.7. Empty if only scripts take the flag in this form.
  std::string_view lines;
  std::string_view go_type;  // "uint64", "time.Duration"
  std::string_view help;
  std::string_view old_name = {};  // before 3.6
  std::string_view gate = {};      // the feature gate that replaces it in 3.6

  constexpr bool is_switch() const { return go_type == "bool"; }
};

namespace flag_groups {

template <class F>
constexpr void storage(F& f) {
  using O = ServerOptions;
  f({"quota-backend-bytes", "4567", "int64",
     "maximum size of the backend database; 0 means 2 GiB, and a negative value means no limit"},
    &O::quota_backend_bytes);
  f({"snapshot-count", "4567", "uint64", "number of applied entries between snapshots"},
    &O::snapshot_count);
  f({"snapshot-catchup-entries", "67", "uint64",
     "number of entries kept after a snapshot for slow followers",
     "experimental-snapshot-catchup-entries"},
    &O::catch_up_entries);
  f({"max-wals", "4567", "uint", "number of WAL files to keep (default: 5)"}, &O::max_wals);
  f({"max-snapshots", "4567", "uint", "number of snapshot files to keep (default: 5)"},
    &O::max_snapshots);
  f({"backend-batch-interval", "4567", "time.Duration",
     "maximum time between commits of the backend (default: 100ms)"},
    &O::backend_batch_interval);
  f({"auto-compaction-mode", "4567", "string",
     "how to interpret --auto-compaction-retention: periodic (a time) or revision (a count)"},
    &O::auto_compaction_mode);
  f({"auto-compaction-retention", "4567", "string",
     "how much history automatic compaction keeps; 0 disables it"},
    &O::auto_compaction_retention);
  f({"compaction-batch-limit", "67", "int",
     "maximum number of revisions deleted per compaction batch",
     "experimental-compaction-batch-limit"},
    &O::compaction_batch_limit);
  f({"compaction-sleep-interval", "67", "time.Duration",
     "pause between compaction batches (default: 10ms)", "experimental-compaction-sleep-interval"},
    &O::compaction_sleep_interval);
}

template <class F>
constexpr void consensus_and_requests(F& f) {
  using O = ServerOptions;
  f({"max-append-entries", "", "uint64",
     "entries per AppendEntries (default: as many as fit in 1 MiB)"},
    &O::max_append_entries);
  f({"heartbeat-interval", "4567", "uint", "interval between heartbeats in milliseconds"},
    &O::heartbeat_interval);
  f({"election-timeout", "4567", "uint", "election timeout in milliseconds"}, &O::election_timeout);
  f({"pre-vote", "4567", "bool", "run Raft's pre-vote phase before starting an election"},
    &O::pre_vote);
  f({"max-learners", "67", "int", "maximum number of learners in the cluster",
     "experimental-max-learners"},
    &O::max_learners);
  f({"strict-reconfig-check", "4567", "bool",
     "reject membership changes that would lose the quorum"},
    &O::strict_reconfig_check);
  f({"max-txn-ops", "4567", "uint", "maximum number of operations in a transaction"},
    &O::max_txn_ops);
  f({"max-request-bytes", "4567", "uint", "maximum size of a client request in bytes"},
    &O::max_request_bytes);
  f({"watch-progress-notify-interval", "67", "time.Duration",
     "interval between progress notifications to idle watchers that request them (default: 10m)",
     "experimental-watch-progress-notify-interval"},
    &O::watch_progress_interval);
  f({"warning-apply-duration", "67", "time.Duration",
     "log a warning when applying a request takes longer than this (default: 100ms)",
     "experimental-warning-apply-duration"},
    &O::warning_apply_duration);
  f({"auth-token", "", "string",
     "type of auth tokens: simple, jwt, or jwt,ttl=TIME (default TTL: 5m)"},
    &O::token_type);
  f({"auth-token-ttl", "4567", "uint", "seconds after which an unused simple auth token expires"},
    &O::auth_token_ttl);
  f({"bcrypt-cost", "4567", "uint", "bcrypt cost for hashing passwords, 4 to 31"}, &O::bcrypt_cost);
}

template <class F>
constexpr void checks_and_checkpoints(F& f) {
  using O = ServerOptions;
  f({"experimental-initial-corrupt-check", "456", "bool",
     "compare this member's data with its peers' before serving clients", "",
     "InitialCorruptCheck"},
    &O::initial_corrupt_check);
  f({"corrupt-check-time", "67", "time.Duration",
     "interval between periodic corruption checks; 0 disables them",
     "experimental-corrupt-check-time"},
    &O::corrupt_check_time);
  f({"compact-hash-check-time", "67", "time.Duration",
     "interval between comparisons of the members' compaction hashes (default: 1m)",
     "experimental-compact-hash-check-time"},
    &O::compact_hash_check_time);
  f({"experimental-compact-hash-check-enabled", "56", "bool",
     "make the leader periodically compare the members' compaction hashes", "", "CompactHashCheck"},
    &O::compact_hash_check);
  f({"experimental-enable-lease-checkpoint", "456", "bool",
     "checkpoint the remaining TTL of long leases, so that a leader change does not reset it", "",
     "LeaseCheckpoint"},
    &O::lease_checkpoint);
  f({"experimental-enable-lease-checkpoint-persist", "456", "bool",
     "persist lease checkpoints, so that a restart does not reset the remaining TTL", "",
     "LeaseCheckpointPersist"},
    &O::lease_checkpoint_persist);
}

}  // namespace flag_groups

// Calls f(const ServerFlagRow&, pointer to the member of ServerOptions) for each flag.
template <class F>
constexpr void each_server_flag(F f) {
  flag_groups::storage(f);
  flag_groups::consensus_and_requests(f);
  flag_groups::checks_and_checkpoints(f);
}

// Fails with etcd's message if the retention cannot be read.
// requires: the heartbeat interval is positive
Result<Settings> with_options(Settings settings, const ServerOptions& options);

// A flag as a script gives it. Times in milliseconds may also be durations, such as "2s".
struct ServerFlag {
  std::string name;  // of a row, without dashes
  std::string value;

  ORRERY_FIELDS(name, value);
  friend bool operator==(const ServerFlag&, const ServerFlag&) = default;
};

using ServerFlags = std::vector<ServerFlag>;

// Returns the settings with these flags changed. Unlike in etcd, --compact-hash-check-time also enables the check.
// Errors: Unsupported or InvalidArgument, naming the flag that is unknown or has an impossible value.
Result<Settings> with_flags(const Settings& settings, const ServerFlags& flags);
// Returns the flags that turn the default settings into these, as far as flags can.
ServerFlags flags_of(const Settings& settings);
// Returns the flags as a real etcd takes them, in 3.6's spelling without "experimental-". Errors: Unavailable if etcd
// has no such flag.
Result<std::vector<std::string>> etcd_arguments(const ServerFlags& flags);
// " --pre-vote=false --snapshot-count=5"
std::string to_text(const ServerFlags& flags);

}  // namespace orrery::server
