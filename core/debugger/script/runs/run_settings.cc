#include "script/runs/run_settings.h"

#include <algorithm>
#include <concepts>
#include <iterator>
#include <string>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "script/language/text/scanner.h"
#include "script/language/text/source_location.h"
#include "sim/student_function.h"

namespace orrery::script {

namespace {

// Visits the settings with their names, in the order of a saved run.
template <class AnySettings, class F>
void each_setting(AnySettings& of, F&& f) {
  f("quota-backend-bytes", of.store.quota_bytes);
  f("snapshot-count", of.snapshots.count);
  f("snapshot-catchup-entries", of.snapshots.catch_up_entries);
  f("max-txn-ops", of.calls.max_txn_ops);
  f("max-request-bytes", of.calls.max_request_bytes);
  f("max-wals", of.disk.max_wals);
  f("max-snapshots", of.disk.max_snapshots);
  f("max-learners", of.members.max_learners);
  f("tick", of.raft.tick);
  f("request-timeout", of.calls.request_timeout);
  f("auto-compact-period", of.compaction.every);
  f("link-latency", of.network.link_latency);
  f("link-jitter", of.network.link_jitter);
  f("call-latency", of.network.call_latency);
  f("fsync-latency", of.disk.fsync_latency);
  f("snapshot-timeout", of.snapshots.timeout);
  f("compact-hash-check-time", of.checks.compactions_every);
  f("watch-progress-notify-interval", of.watches.progress_interval);
  f("backend-batch-interval", of.store.commit_interval);
  f("compaction-sleep-interval", of.compaction.sleep);
  f("corrupt-check-time", of.checks.every);
  f("warning-apply-duration", of.calls.apply_warning);
  f("election-ticks", of.raft.election_ticks);
  f("token-ttl", of.users.token_ttl);
  f("bcrypt-cost", of.users.bcrypt_cost);
  f("auto-compact-revisions", of.compaction.keep_revisions);
  f("keeps-checkpoints", of.leases.keeps_checkpoints);
  f("jwt-tokens", of.users.jwt_tokens);
  f("strict-reconfig", of.members.strict_reconfig);
  f("flips-pre-vote", of.raft.flips_pre_vote);
  f("others-outside", of.members.others_outside);
  f("lease-checkpoints", of.leases.checkpoints);
  f("initial-corrupt-check", of.checks.at_start);
  f("max-append-entries", of.raft.max_append_entries);
  f("client-timeout", of.calls.client_timeout);
  f("pre-vote", of.raft.pre_vote);
  f("lease-checkpoint-interval", of.leases.checkpoint_interval);
  f("jwt-ttl", of.users.jwt_ttl);
  f("token-seed", of.users.token_seed);
}

// The switches that only runs of Orrery 0.1 have.
template <class AnyModel, class F>
void each_legacy_switch(AnyModel& of, F&& f) {
  f("stock-details", of.etcd_details);
  f("guards-renewals", of.guards_renewals);
  f("asks-fewer", of.asks_fewer);
  f("drops-ended-lanes", of.drops_ended_lanes);
  f("believes-log", of.believes_log);
  f("confirms-renewals", of.confirms_renewals);
  f("reopens-streams", of.reopens_streams);
}

// Every world in a file starts out as Orrery 0.1 had it, and only its `model` line makes it a current one. The release
// line cannot decide this, because an old run that is continued and saved again is still an old world.
sim::WorldConfig legacy_config() {
  sim::WorldConfig config;
  config.settings.legacy.emplace();
  return config;
}

// Every setting is written as an integer: a duration in nanoseconds, and a boolean as 0 or 1.
template <std::integral Number>
std::string number_text(Number number) {
  return std::to_string(number);
}

std::string number_text(Nanos time) {
  return std::to_string(time.value());
}

std::string number_text(const std::optional<bool>& is_on) {
  return is_on ? number_text(*is_on) : "";
}

template <std::integral Number>
bool read_number(std::string_view digits, Number& out) {
  const auto number = whole_number<Number>(digits);
  if (number) out = *number;
  return number.has_value();
}

bool read_number(std::string_view digits, bool& out) {
  if (digits != "0" && digits != "1") return false;
  out = digits == "1";
  return true;
}

bool read_number(std::string_view digits, std::optional<bool>& out) {
  return read_number(digits, out.emplace());
}

bool read_number(std::string_view digits, Nanos& out) {
  std::int64_t nanos = 0;
  if (!read_number(digits, nanos)) return false;
  out = Nanos(nanos);
  return true;
}

// Returns false if no setting has this name or the value is not a number.
bool take_number(server::Settings& settings, const Setting& setting) {
  bool is_taken = setting.name == "compaction-batch-limit" &&
                  read_number(setting.value, settings.compaction.batch);
  const auto take = [&](std::string_view name, auto& value) {
    if (setting.name == name) is_taken = read_number(setting.value, value);
  };
  each_setting(settings, take);
  if (settings.legacy) each_legacy_switch(*settings.legacy, take);
  return is_taken;
}

// Settings with their default value are omitted.
void add_unusual(const server::Settings& settings, std::vector<Setting>& out) {
  const server::Settings defaults;
  std::vector<std::string> numbers;
  each_setting(defaults, [&](const char* /*name*/, const auto& value) {
    numbers.push_back(number_text(value));
  });
  std::size_t i = 0;
  each_setting(settings, [&](const char* name, const auto& value) {
    std::string number = number_text(value);
    if (number != numbers[i++]) out.push_back({name, std::move(number)});
  });
}

void add_model(const server::Settings& settings, std::vector<Setting>& out) {
  if (!settings.legacy) {
    out.push_back({"model", number_text(settings.model())});
    return;
  }
  each_legacy_switch(*settings.legacy, [&](const char* name, bool is_on) {
    if (is_on) out.push_back({name, "1"});
  });
}

Result<void> take_model(server::Settings& settings, const std::string& value) {
  const auto model = whole_number<std::uint32_t>(value).value_or(0);
  if (model < 2 || model > server::kServerModel) {
    return fail(Errc::Syntax,
                text("the run was saved with version {} of the simulated server, but this Orrery "
                     "has version {}; open it with the release that saved it",
                     quoted(value), server::kServerModel));
  }
  settings.set_model(model);
  return {};
}

// Parses "NAME PEER-URL CLIENT-URL". An empty field is written in quotes.
Result<void> take_place(sim::WorldConfig& config, const std::string& value) {
  const auto read = all_tokens({.file = "place", .number = 1, .text = value});
  if (!read) return fail(read.error());
  const std::vector<Word>& words = *read;
  if (words.size() != 3) {
    return fail(
        Errc::Syntax,
        text("the saved run's line `set place {}` is malformed: expected a member's name and URLs",
             value));
  }
  config.places.push_back(
      {.name = words[0].text, .peer_url = words[1].text, .client_url = words[2].text});
  return {};
}

// Parses a member's bug switches: "n2 NAME,NAME".
Result<void> take_bugs(sim::WorldConfig& config, const std::string& value) {
  const std::size_t blank = std::min(value.find(' '), value.size());
  const std::string digits = value.substr(0, blank);
  std::uint32_t no = 0;
  const bool named = digits.starts_with('n') && read_number(digits.substr(1), no);
  if (!named || no == 0 || no > 9 || blank == value.size()) {
    return fail(Errc::Syntax, text("the saved run's list of enabled bugs, {}, is malformed: "
                                   "expected a member from n1 to n9, then bug names",
                                   value));
  }
  const auto bugs = server::parse_bugs(std::string_view(value).substr(blank + 1));
  if (!bugs) return fail(bugs.error());
  if (config.bugs.size() < config.members) config.bugs.resize(config.members);
  if (no > config.bugs.size()) {
    return fail(
        Errc::Syntax,
        text("the saved run's list of enabled bugs, {}, names a member that is not in its cluster",
             value));
  }
  config.bugs[no - 1] = *bugs;
  return {};
}

Result<void> take_omitted_rules(sim::WorldConfig& config, const std::string& value) {
  auto omitted = server::parse_omitted_rules(value, config.members);
  if (!omitted) return fail(omitted.error());
  config.omitted_rules = std::move(*omitted);
  return {};
}

Result<void> take_setting(sim::WorldConfig& config, const Setting& setting) {
  if (take_number(config.settings, setting)) return {};
  if (setting.name == "model") return take_model(config.settings, setting.value);
  if (setting.name == "place") return take_place(config, setting.value);
  if (setting.name == "quirk") return take_bugs(config, setting.value);
  if (setting.name == "without") return take_omitted_rules(config, setting.value);
  if (setting.name == "function" && config.function != nullptr) return {};
  if (setting.name == "token") {
    config.token = setting.value;
    return {};
  }
  if (setting.name == "program") {
    config.program = setting.value;
    return {};
  }
  if (setting.name == "seed" && read_number(setting.value, config.seed)) return {};
  const bool has_members = setting.name == "members" && read_number(setting.value, config.members);
  if (has_members && config.members >= 1 && config.members <= 9) return {};
  if (setting.name == "version") {
    const auto named = server::find_release(setting.value);
    if (named && named->notice.empty() && setting.value.starts_with('v')) {
      config.version = named->release.line;
      config.patch = named->release.patch;
      return {};
    }
  }
  return fail(Errc::Syntax,
              text("the saved run's line `set {} {}` has an unknown setting or an invalid value",
                   setting.name, setting.value));
}

// Parses "n2 AHEAD", which starts the settings of the world in which that member ran. AHEAD is its clock offset.
Result<void> take_world(sim::WorldConfig& config, const std::string& value) {
  const std::size_t blank = std::min(value.find(' '), value.size());
  sim::WorldConfig world = legacy_config();
  const bool is_read = value.starts_with('n') &&
                       read_number(value.substr(1, blank - 1), world.joins_as) &&
                       blank < value.size() && read_number(value.substr(blank + 1), world.ahead);
  // Each member's first start is listed in member order, followed by the restarts.
  const auto known = static_cast<std::uint32_t>(config.worlds.size());
  const bool is_next = world.joins_as == known + 1 || known >= config.members;
  if (!is_read || !is_next || world.joins_as < 1 || world.joins_as > config.members) {
    return fail(Errc::Syntax, text("the saved run's line `set world {}` is malformed or out of "
                                   "order: each `set world` line introduces one member's "
                                   "recording, and these lines must come in the order n1, n2, ...",
                                   value));
  }
  config.worlds.push_back(std::move(world));
  return {};
}

Result<void> check_worlds(const sim::WorldConfig& config) {
  const bool is_whole = config.worlds.empty() || config.worlds.size() >= config.members;
  const bool is_each_alone = std::ranges::all_of(
      config.worlds, [](const sim::WorldConfig& world) { return world.members == 1; });
  if (is_whole && is_each_alone) return {};
  return fail(Errc::Syntax,
              "the saved run is malformed: a file written by `orrery join` must have exactly one "
              "`set world` line for each member");
}

}  // namespace

std::vector<Setting> settings_of(const sim::WorldConfig& config) {
  std::vector<Setting> out{{"seed", std::to_string(config.seed)},
                           {"members", std::to_string(config.members)},
                           {"version", server::word_of(config.release())}};
  add_model(config.settings, out);
  add_unusual(config.settings, out);
  for (const server::PeerPlace& place : config.places) {
    out.push_back({"place", word_text(place.name) + " " + word_text(place.peer_url) + " " +
                                word_text(place.client_url)});
  }
  if (!config.token.empty()) out.push_back({"token", config.token});
  if (!config.program.empty()) out.push_back({"program", config.program});
  if (const sim::StudentFunction* function = config.function.get())
    out.push_back({"function", word_text(function->path) + " " + base64(function->source)});
  const std::int64_t batch = config.settings.compaction.batch;
  if (batch != server::Settings().compaction.batch) {
    out.push_back({"compaction-batch-limit", number_text(batch)});
  }
  for (std::size_t i = 0; i < config.bugs.size(); ++i) {
    if (config.bugs[i].empty()) continue;
    out.push_back({"quirk", text("n{} {}", i + 1, server::to_text(config.bugs[i]))});
  }
  if (!config.omitted_rules.empty()) {
    out.push_back({"without", server::omitted_rules_text(config.omitted_rules)});
  }
  for (const sim::WorldConfig& world : config.worlds) {
    out.push_back({"world", text("n{} {}", world.joins_as, world.ahead.value())});
    std::ranges::move(settings_of(world), std::back_inserter(out));
  }
  return out;
}

std::optional<FunctionSource> function_source_in(const SavedRun& run) {
  const auto setting = std::ranges::find(run.configuration, "function", &Setting::name);
  if (setting == run.configuration.end()) return std::nullopt;
  const std::size_t blank = std::min(setting->value.rfind(' '), setting->value.size());
  const auto path =
      all_tokens({.file = "function", .number = 1, .text = setting->value.substr(0, blank)});
  auto source = from_base64(trimmed(std::string_view(setting->value).substr(blank)));
  if (!path || path->size() != 1 || !source) return std::nullopt;
  return FunctionSource{path->front().text, *std::move(source)};
}

Result<sim::WorldConfig> config_of(std::string_view file, const SavedRun& run,
                                   const sim::SharedFunction& function) {
  sim::WorldConfig config = legacy_config();
  config.function = function;
  if (function == nullptr && function_source_in(run)) {
    return fail_at({.file = std::string(file)},
                   "the members of this run use a student's C++ function, which this command does "
                   "not compile; open the run with `orrery console` or `orrery-gui`",
                   Errc::Unsupported);
  }
  Result<void> taken;
  for (const Setting& setting : run.configuration) {
    taken = setting.name == "world"
                ? take_world(config, setting.value)
                : take_setting(config.worlds.empty() ? config : config.worlds.back(), setting);
    if (!taken) break;
  }
  if (taken) taken = check_worlds(config);
  if (!taken) return fail_at({.file = std::string(file)}, taken.error().detail);
  return config;
}

}  // namespace orrery::script
