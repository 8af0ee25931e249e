#include "serve/etcd/etcd_flags.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/strings/go_duration.h"
#include "base/text.h"
#include "compat/release_changes.h"
#include "platform/files.h"
#include "serve/etcd/etcd_settings.h"
#include "serve/etcd/options/feature_gates.h"

namespace orrery::etcd {

namespace {

// Is it Orrery's own, or one that the release knows?
bool is_own_or_of(std::string_view flag, const server::Release& release) {
  constexpr std::array<std::string_view, 5> kOwn{"as", "preset", "members", "listen-any",
                                                 "console"};
  if (std::ranges::find(kOwn, flag) != kOwn.end()) return true;
  const EtcdFlag* row = find_flag_row(flag);
  return row != nullptr && is_known_to(*row, release.line) && server::has_flag(release, flag);
}

// Of --as and --preset, the last one counts.
GoFlags::Read release_into(EtcdOptions& to, bool has_bugs) {
  return [&to, has_bugs](const std::string& value) -> Result<void> {
    to.as = value;
    to.has_bugs = has_bugs;
    return {};
  };
}

// Parses the v2 store's deprecation stage. Each release accepts its own values, and none has an effect here.
GoFlags::Read deprecation_into(std::optional<server::Version> version, EtcdOptions& to) {
  return [version, &to](const std::string& value) -> Result<void> {
    constexpr std::array<std::string_view, 4> kStages{"write-only", "write-only-drop-data", "gone",
                                                      "not-yet"};
    const bool is_known = std::ranges::find(kStages, value) != kStages.end();
    const bool is_old = !version || *version == server::Version::V3_5;
    if (!is_known || (value == "not-yet" && !is_old)) {
      return fail(Errc::InvalidArgument, text("invalid value {}", quoted(value)));
    }
    to.idle["v2-deprecation"] = value;
    return {};
  };
}

// Validates a value as Go does for the type, and stores it unchanged.
GoFlags::Read idle_into(GoType type, const std::string& name, EtcdOptions& to) {
  return [type, name, &to](const std::string& value) -> Result<void> {
    bool is_good = true;
    switch (type) {
      case GoType::Switch: is_good = parse_go_bool(value).has_value(); break;
      case GoType::Uint:
      case GoType::Uint32:
      case GoType::Uint64: is_good = parse_go_number<std::uint64_t>(value).has_value(); break;
      case GoType::Int:
      case GoType::Int64: is_good = parse_go_number<std::int64_t>(value).has_value(); break;
      case GoType::Time: is_good = parse_go_duration(value).has_value(); break;
      case GoType::Text:
      case GoType::List: break;
    }
    if (!is_good) return parse_error();
    const auto as_bool = type == GoType::Switch ? parse_go_bool(value) : std::nullopt;
    to.idle[name] = value;
    if (as_bool) to.idle[name] = *as_bool ? "true" : "false";
    return {};
  };
}

}  // namespace

std::string given_to(const std::string& flag, const EtcdOptions& options) {
  const auto found = options.idle.find(flag);
  return found == options.idle.end() ? "" : found->second;
}

std::string data_dir_of(const EtcdOptions& options) {
  return options.data_dir.empty() ? options.name + ".etcd" : options.data_dir;
}

std::string cluster_of_one(const EtcdOptions& options) {
  std::string out;
  for (const std::string& url : split_list(options.initial_advertise_peer_urls)) {
    out += text("{}{}={}", out.empty() ? "" : ",", options.name, url);
  }
  return out;
}

bool EtcdFlags::knows(const std::string& name) const {
  return !version_ || known_ == Known::ToAny ||
         is_own_or_of(name, {.line = *version_, .patch = patch_});
}

GoFlags::Read EtcdFlags::reader_of(const EtcdFlag& row) {
  if (row.read) return row.read;
  if (row.name == "version") return into(wants_version_);
  if (row.name == "config-file") return into(config_file_);
  if (row.name == "feature-gates") {
    return [this](const std::string& value) {
      return set_feature_gates(value, version_.value_or(server::Version::V3_7), options_);
    };
  }
  if (row.name == "v2-deprecation") {
    return deprecation_into(known_ == Known::ToAny ? std::nullopt : version_, options_);
  }
  return idle_into(row.effect == FlagEffect::Ignored ? GoType::Text : row.type, row.name, options_);
}

EtcdFlags::EtcdFlags(std::optional<server::Version> version, Known known, std::optional<int> patch)
    : version_(version), known_(known), patch_(patch) {
  flags_.add({"as", release_into(options_, false),
              "etcd release to behave as, such as v3.4.23, with its known bugs off (ORRERY_AS)"});
  flags_.add({"preset", release_into(options_, true),
              "the same with its known bugs on, some of which damage data (ORRERY_PRESET)"});
  flags_.add({"members", into(options_.members),
              "run a whole cluster of this many members in this process (ORRERY_MEMBERS)"});
  flags_.add({"listen-any", into(options_.listen_any),
              "allow listening on addresses that other machines can reach (ORRERY_LISTEN_ANY)",
              true});
  flags_.add({"console", into(options_.console),
              "read Orrery's debugger commands from standard input; type `help` to list them",
              true});
  for (const EtcdFlag& row : flag_rows_into(options_)) {
    const auto add = [&](const std::string& name) {
      if (knows(name))
        flags_.add({name, reader_of(row), std::string(row.help), row.type == GoType::Switch});
    };
    add(row.name);
    // No release has it in the table: it counts where none is named.
    if (row.name == "max-learners") add("experimental-max-learners");
  }
}

Result<void> EtcdFlags::read_own_variables(const GoFlags::Variables& variables) {
  const bool names_release = flags_.is_set("as") || flags_.is_set("preset");
  for (const auto& [variable, flag] :
       {std::pair("ORRERY_AS", "as"), std::pair("ORRERY_PRESET", "preset"),
        std::pair("ORRERY_MEMBERS", "members"), std::pair("ORRERY_LISTEN_ANY", "listen-any")}) {
    if (names_release && (flag == std::string_view("as") || flag == std::string_view("preset")))
      continue;
    for (const auto& [name, value] : variables) {
      if (name != variable || value.empty() || flags_.is_set(flag)) continue;
      const auto set = flags_.set(flag, value);
      if (set) continue;
      return fail(Errc::InvalidArgument,
                  text("invalid value {} for {}: {}", quoted(value), name, set.error().detail));
    }
  }
  // Recording is not a feature of etcd, so it has an environment variable but no flag.
  for (const auto& [name, value] : variables) {
    if (name == "ORRERY_RECORD") options_.record = value;
  }
  return {};
}

Result<void> EtcdFlags::read_file(const std::string& path) {
  if (platform::folder_exists(path)) return fail(Errc::Io, text("read {}: is a directory", path));
  const auto bytes = platform::read_file(path);
  if (!bytes && !platform::file_exists(path)) {
    return fail(Errc::Io, text("open {}: no such file or directory", path));
  }
  if (!bytes) return fail(bytes.error());
  file_read_ = path;
  const auto settings =
      read_etcd_settings(*bytes, known_ == Known::ToAny ? std::nullopt : version_);
  if (!settings) return fail(settings.error());
  EtcdOptions fresh;
  fresh.as = options_.as;
  fresh.has_bugs = options_.has_bugs;
  fresh.members = options_.members;
  fresh.listen_any = options_.listen_any;
  fresh.console = options_.console;
  fresh.record = options_.record;
  options_ = fresh;
  flags_.forget_all_but({"as", "preset", "members", "listen-any", "console"});
  for (const FlagSetting& setting : *settings) {
    if (setting.flag == "cors" && setting.value.empty()) continue;  // as if it were not there
    const auto set = flags_.set(setting.flag, setting.value);
    if (set) continue;
    if (setting.flag == "initial-cluster-state") {
      return fail(Errc::InvalidArgument, text("unexpected clusterState {}", quoted(setting.value)));
    }
    const bool is_address = setting.flag.ends_with("-urls");
    if (!is_address) return fail(set.error());
    return fail(Errc::Unmapped,
                text("unexpected error setting up {}: {}", setting.flag, set.error().detail));
  }
  return {};
}

// -- what is said of the flags

std::vector<EtcdFlags::Idle> EtcdFlags::without_effect() const {
  std::vector<Idle> out;
  for (const EtcdFlag& row : flag_rows()) {
    const std::string given = given_to(row.name, options_);
    const bool asks = !given.empty() && given != "0" && given != "0s" && given != row.default_value;
    if (row.effect != FlagEffect::Idle || !asks) continue;
    out.push_back({.name = "--" + row.name, .would = std::string(row.would)});
  }
  for (const auto& [gate, would] : idle_gates(options_)) {
    out.push_back({.name = text("--feature-gates={}", gate), .would = std::string(would)});
  }
  return out;
}

std::vector<std::string> EtcdFlags::strangers() const {
  std::vector<std::string> out;
  for (const auto& [name, flag] : flags_.flags()) {
    const bool is_known = !version_ || is_own_or_of(name, {.line = *version_, .patch = patch_});
    if (is_set(name) && !is_known) out.push_back("--" + name);
  }
  return out;
}

std::vector<std::string> EtcdFlags::deprecations() const {
  std::vector<std::string> out;
  for (const auto& [name, flag] : flags_.flags()) {
    if (!version_ || !is_set(name)) continue;
    std::string warning = deprecation_of(name, *version_);
    if (!warning.empty()) out.push_back(std::move(warning));
  }
  return out;
}

std::string EtcdFlags::help() const {
  std::string out =
      "orrery etcd: run one member with etcd's flags, ETCD_ environment variables and "
      "logs\n\nUsage: orrery etcd [FLAGS]\n\n";
  std::string idle;
  for (const auto& [name, flag] : flags_.flags()) {
    if (flag.help == kIdle) {
      idle += text("  --{}\n", name);
    } else {
      out += text("  --{:<38} {}\n", name, flag.help);
    }
  }
  out +=
      "\nORRERY_RECORD=FILE records the run to FILE as it happens. `orrery replay` replays a "
      "recording, and\n"
      "`orrery join` merges the recordings of a cluster's members.\n";
  return out + "\nThese etcd flags are accepted but have no effect in Orrery:\n" + idle +
         "\nexample: orrery etcd --data-dir /tmp/one --listen-client-urls http://127.0.0.1:2379 "
         "--advertise-client-urls http://127.0.0.1:2379\n";
}

}  // namespace orrery::etcd
