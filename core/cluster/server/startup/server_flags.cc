#include "server/startup/server_flags.h"

#include <algorithm>
#include <concepts>

#include "base/strings/excerpt.h"
#include "base/strings/go_duration.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::server {
namespace {

constexpr std::int64_t kMillisecond = 1'000'000;
// Times are added to the clock, so they have to stay far from overflowing.
constexpr std::int64_t kMaxHours = 100'000;
constexpr Nanos kLongestFlagTime = seconds(kMaxHours * 3'600);

bool counts_milliseconds(std::string_view flag) {
  return flag == "heartbeat-interval" || flag == "election-timeout";
}

// -- Each returns what it expected, or nothing if it could read the value.

template <std::integral Number>
std::string_view read_flag_value(std::string_view value, Number& out) {
  const auto number = whole_number<Number>(value);
  if (number) out = *number;
  return number ? "" : "a whole number";
}

std::string_view read_flag_value(std::string_view value, bool& out) {
  out = value == "true";
  return out || value == "false" ? "" : "true or false";
}

std::string_view read_flag_value(std::string_view value, std::optional<bool>& out) {
  return read_flag_value(value, out.emplace());
}

std::string_view read_flag_value(std::string_view value, Nanos& out) {
  out = parse_go_duration(value).value_or(Nanos(-1));
  return out >= Nanos(0) && out <= kLongestFlagTime ? "" : "a duration such as 150ms or 5m";
}

std::string_view read_flag_value(std::string_view value, std::string& out) {
  out = value;
  return "";
}

template <std::integral Number>
std::string flag_value_text(Number value) {
  return text("{}", value);
}

std::string flag_value_text(const std::optional<bool>& value) {
  return value ? flag_value_text(*value) : "";
}

std::string flag_value_text(Nanos value) {
  return go_duration_text(value);
}

std::string flag_value_text(const std::string& value) {
  return value;
}

std::string in_etcd_units(const ServerFlag& flag) {
  const auto time = counts_milliseconds(flag.name) ? parse_go_duration(flag.value) : std::nullopt;
  if (!time || time->value() % kMillisecond != 0) return flag.value;
  return text("{}", time->value() / kMillisecond);
}

Result<void> set_flag(ServerOptions& options, const ServerFlag& flag) {
  std::optional<std::string_view> expected;
  each_server_flag([&](const ServerFlagRow& row, auto field) {
    if (row.name == flag.name) expected = read_flag_value(in_etcd_units(flag), options.*field);
  });
  if (!expected) {
    return fail(Errc::Unsupported,
                text("the simulator has no setting for the flag {}", excerpt("--" + flag.name)));
  }
  if (!expected->empty()) {
    return fail(Errc::InvalidArgument,
                text("expected {} for --{}, found {}",
                     counts_milliseconds(flag.name) ? "whole milliseconds (1000 or 1s)" : *expected,
                     flag.name, excerpt(flag.value)));
  }
  if (flag.name != "compact-hash-check-time") return {};
  options.compact_hash_check = options.compact_hash_check_time != Nanos(0);
  if (!options.compact_hash_check) {
    options.compact_hash_check_time = ServerOptions().compact_hash_check_time;
  }
  return {};
}

// Returns the TTL in seconds of "jwt" or "jwt,ttl=10m", and nothing for any other value of --auth-token.
std::optional<std::int64_t> jwt_ttl_in(std::string_view token_type) {
  constexpr std::string_view kWithTtl = "jwt,ttl=";
  if (token_type == "jwt") return UserSettings().jwt_ttl;
  if (!token_type.starts_with(kWithTtl)) return std::nullopt;
  const auto ttl = parse_go_duration(token_type.substr(kWithTtl.size()));
  if (!ttl || *ttl < seconds(1) || *ttl > kLongestFlagTime) return std::nullopt;
  return ttl->value() / seconds(1).value();
}

// Returns what is wrong, or an empty string. The limits on the times are etcd's.
std::string option_problem(const ServerOptions& options) {
  const std::uint64_t beat = options.heartbeat_interval;
  if (beat == 0) return "expected a positive --heartbeat-interval";
  // Raft counts the timeout in heartbeats, and etcd silently drops the remainder.
  if (options.election_timeout < 5 * beat || options.election_timeout > 50'000) {
    return text(
        "expected an --election-timeout from {}ms (5 heartbeat intervals) to 50s, found {}ms",
        5 * beat, options.election_timeout);
  }
  if (options.auto_compaction_mode != "periodic" && options.auto_compaction_mode != "revision") {
    return "expected periodic or revision for --auto-compaction-mode";
  }
  if (options.lease_checkpoint_persist && !options.lease_checkpoint) {
    return "--experimental-enable-lease-checkpoint-persist requires "
           "--experimental-enable-lease-checkpoint";
  }
  if (options.token_type != "simple" && !jwt_ttl_in(options.token_type)) {
    return "expected simple, jwt or jwt,ttl=TIME (at least 1s) for --auth-token; the simulator "
           "makes its own JWT key";
  }
  if (options.auth_token_ttl == 0) return "expected a positive --auth-token-ttl";
  // A step cannot be interrupted, and each further unit doubles the time that a hash takes.
  if (options.bcrypt_cost < 4 || options.bcrypt_cost > 12) {
    return "expected a --bcrypt-cost from 4 to 12 in the simulator";
  }
  return {};
}

ServerOptions options_of(const Settings& settings) {
  ServerOptions out;
  out.quota_backend_bytes = settings.store.quota_bytes;
  out.snapshot_count = settings.snapshots.count;
  out.catch_up_entries = settings.snapshots.catch_up_entries;
  out.max_wals = settings.disk.max_wals;
  out.max_snapshots = settings.disk.max_snapshots;
  out.backend_batch_interval = settings.store.commit_interval;
  if (settings.compaction.every != Nanos(0)) {
    out.auto_compaction_retention = go_duration_text(settings.compaction.every);
  } else if (settings.compaction.keep_revisions != 0) {
    out.auto_compaction_mode = "revision";
    out.auto_compaction_retention = text("{}", settings.compaction.keep_revisions);
  }
  out.compaction_batch_limit = settings.compaction.batch;
  out.compaction_sleep_interval = settings.compaction.sleep;
  out.heartbeat_interval = static_cast<std::uint32_t>(settings.raft.tick.value() / kMillisecond);
  out.election_timeout =
      static_cast<std::uint32_t>(settings.raft.election_timeout().value() / kMillisecond);
  out.pre_vote = settings.raft.pre_vote;
  out.max_append_entries = settings.raft.max_append_entries;
  out.max_learners = settings.members.max_learners;
  out.strict_reconfig_check = settings.members.strict_reconfig;
  out.max_txn_ops = settings.calls.max_txn_ops;
  out.max_request_bytes = settings.calls.max_request_bytes;
  out.watch_progress_interval = settings.watches.progress_interval;
  out.warning_apply_duration = settings.calls.apply_warning;
  out.token_type = settings.users.jwt_tokens ? "jwt" : "simple";
  if (settings.users.jwt_tokens && settings.users.jwt_ttl != UserSettings().jwt_ttl)
    out.token_type += text(",ttl={}s", settings.users.jwt_ttl);
  out.auth_token_ttl = static_cast<std::uint32_t>(settings.users.token_ttl);
  out.bcrypt_cost = static_cast<std::uint32_t>(settings.users.bcrypt_cost);
  out.lease_checkpoint = settings.leases.checkpoints;
  out.lease_checkpoint_persist = settings.leases.keeps_checkpoints;
  out.initial_corrupt_check = settings.checks.at_start;
  out.corrupt_check_time = settings.checks.every;
  out.compact_hash_check = settings.checks.compactions_every != Nanos(0);
  if (out.compact_hash_check) out.compact_hash_check_time = settings.checks.compactions_every;
  return out;
}

// A number without a unit means hours or revisions. As in etcd, a duration in revision mode counts as its number of
// nanoseconds.
Result<void> set_auto_compaction(CompactionSettings& to, const ServerOptions& options) {
  const std::string& retention = options.auto_compaction_retention;
  const auto number = whole_number<std::int64_t>(retention);
  const auto time = number ? std::optional(Nanos(*number)) : parse_go_duration(retention);
  if (!time || *time < Nanos(0)) {
    return fail(Errc::Unmapped, text("error parsing CompactionRetention: time: invalid duration {}",
                                     quoted(retention)));
  }
  const Nanos period = number ? seconds(std::min(*number, kMaxHours) * 3'600) : *time;
  const bool is_periodic = options.auto_compaction_mode == "periodic";
  to.every = is_periodic ? std::min(period, kLongestFlagTime) : Nanos(0);
  to.keep_revisions = is_periodic ? 0 : time->value();
  return {};
}

template <class Value>
Value unless_zero(Value value, Value otherwise) {
  return value > Value(0) ? value : otherwise;
}

}  // namespace

Result<Settings> with_options(Settings settings, const ServerOptions& options) {
  const Settings defaults;
  settings.store.quota_bytes =
      options.quota_backend_bytes == 0 ? defaults.store.quota_bytes : options.quota_backend_bytes;
  settings.snapshots.count = options.snapshot_count;
  settings.snapshots.catch_up_entries =
      unless_zero(options.catch_up_entries, defaults.snapshots.catch_up_entries);
  settings.disk.max_wals = options.max_wals;
  settings.disk.max_snapshots = options.max_snapshots;
  settings.store.commit_interval =
      unless_zero(options.backend_batch_interval, defaults.store.commit_interval);
  settings.compaction.batch =
      unless_zero(options.compaction_batch_limit, defaults.compaction.batch);
  settings.compaction.sleep = options.compaction_sleep_interval;
  settings.raft.tick = millis(options.heartbeat_interval);
  settings.raft.election_ticks =
      static_cast<int>(options.election_timeout / options.heartbeat_interval);
  settings.raft.pre_vote = options.pre_vote;
  settings.raft.max_append_entries = options.max_append_entries;
  settings.members.max_learners = options.max_learners;
  settings.members.strict_reconfig = options.strict_reconfig_check;
  settings.calls.max_txn_ops = options.max_txn_ops;
  settings.calls.max_request_bytes = options.max_request_bytes;
  settings.watches.progress_interval =
      unless_zero(options.watch_progress_interval, settings.watches.progress_interval);
  settings.calls.apply_warning = options.warning_apply_duration;
  const auto jwt_ttl = jwt_ttl_in(options.token_type);
  settings.users.jwt_tokens = jwt_ttl.has_value();
  settings.users.jwt_ttl = jwt_ttl.value_or(defaults.users.jwt_ttl);
  settings.users.token_ttl = options.auth_token_ttl;
  settings.users.bcrypt_cost = options.bcrypt_cost;
  settings.leases.checkpoints = options.lease_checkpoint;
  settings.leases.keeps_checkpoints = options.lease_checkpoint_persist;
  settings.checks.at_start = options.initial_corrupt_check;
  settings.checks.every = options.corrupt_check_time;
  settings.checks.compactions_every =
      options.compact_hash_check ? options.compact_hash_check_time : Nanos(0);
  const auto compaction = set_auto_compaction(settings.compaction, options);
  if (!compaction) return fail(compaction.error());
  return settings;
}

Result<Settings> with_flags(const Settings& settings, const ServerFlags& flags) {
  if (flags.empty()) return settings;
  ServerOptions options = options_of(settings);
  for (const ServerFlag& flag : flags) {
    if (const auto set = set_flag(options, flag); !set) return fail(set.error());
  }
  if (std::string problem = option_problem(options); !problem.empty()) {
    return fail(Errc::InvalidArgument, std::move(problem));
  }
  auto out = with_options(settings, options);
  if (out) return out;
  return fail(Errc::InvalidArgument,
              text("expected a duration, or a number of hours or revisions, for "
                   "--auto-compaction-retention, found {}",
                   excerpt(options.auto_compaction_retention)));
}

ServerFlags flags_of(const Settings& settings) {
  const ServerOptions own = options_of(settings);
  const ServerOptions defaults = options_of(Settings());
  ServerFlags out;
  each_server_flag([&](const ServerFlagRow& row, auto field) {
    const bool is_implied = row.gate == "CompactHashCheck" &&
                            own.compact_hash_check_time != defaults.compact_hash_check_time;
    if (own.*field == defaults.*field || is_implied) return;
    out.push_back({std::string(row.name), flag_value_text(own.*field)});
  });
  return out;
}

Result<std::vector<std::string>> etcd_arguments(const ServerFlags& flags) {
  constexpr std::string_view kPrefix = "experimental-";
  std::vector<std::string> out;
  for (const ServerFlag& flag : flags) {
    bool is_of_etcd = false;
    each_server_flag([&](const ServerFlagRow& row, auto /*field*/) {
      if (row.name == flag.name) is_of_etcd = !row.lines.empty();
    });
    // The caller adds the key that etcd needs for JWTs.
    if (!is_of_etcd && flag.name != "auth-token") {
      return fail(Errc::Unavailable, text("cannot pass --{}={} to real etcd, because this flag, as "
                                          "written, is specific to Orrery scripts",
                                          flag.name, flag.value));
    }
    const std::string name = flag.name.substr(flag.name.starts_with(kPrefix) ? kPrefix.size() : 0);
    if (name == "compact-hash-check-time") {
      const bool is_on = parse_go_duration(flag.value) != Nanos(0);
      out.push_back(text("--compact-hash-check-enabled={}", is_on));
      if (!is_on) continue;
    }
    out.push_back(text("--{}={}", name, in_etcd_units(flag)));
  }
  return out;
}

std::string to_text(const ServerFlags& flags) {
  std::string out;
  for (const ServerFlag& flag : flags) {
    out += " --" + flag.name + (flag.value == "true" ? "" : "=" + flag.value);
  }
  return out;
}

}  // namespace orrery::server
