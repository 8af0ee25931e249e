#include "serve/etcd/etcd_settings.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/etcd/options/flag_table.h"
#include "serve/etcd/options/settings_file.h"

namespace orrery::etcd {

namespace {

struct SettingGroup {
  std::string_view name;               // "client-transport-security"
  std::string_view go_type;            // "securityConfig"
  std::string_view prefix;             // the prefix of the equivalent flags
  std::string_view package = "embed";  // Go's, of the type
};

constexpr std::string_view kDiscoveryFlags = "discovery-";

constexpr std::array kGroups{
    SettingGroup{"discovery-config", "DiscoveryConfig", kDiscoveryFlags, "v3discovery"},
    SettingGroup{"client-transport-security", "securityConfig", ""},
    SettingGroup{"peer-transport-security", "securityConfig", "peer-"},
    SettingGroup{"socket-options", "SocketOpts", "socket-"}};

constexpr std::array<std::string_view, 8> kSecurityNames{
    "cert-file",        "key-file",        "client-cert-file", "client-key-file",
    "client-cert-auth", "trusted-ca-file", "auto-tls",         "skip-client-san-verification"};

// Flags that have no top-level setting of the same name.
constexpr std::array<std::string_view, 12> kNoSettings{
    "config-file",     "version",         "raft-read-timeout", "raft-write-timeout",
    "client-crl-file", "peer-crl-file",   "cert-file",         "key-file",
    "auto-tls",        "trusted-ca-file", "client-cert-auth",  "log-output"};

const SettingGroup* group_of(std::string_view name) {
  const auto* found = std::ranges::find_if(kGroups, [&](const SettingGroup& group) {
    return name.starts_with(group.name) && name.substr(group.name.size()).starts_with('.');
  });
  return found == kGroups.end() ? nullptr : found;
}

// A setting named as in the Go client's configuration: "client.secure.cert" is --discovery-cert.
struct ClientSetting {
  std::string_view folder;  // "client.secure."
  std::string_view go_type;
  // Pairs of a setting's name and its flag, without the flag's prefix "discovery-".
  std::array<std::pair<std::string_view, std::string_view>, 5> flags;
};

// from: etcd client/v3/config.go (ConfigSpec), server/etcdserver/api/v3discovery (DiscoveryConfig)
constexpr std::array kClientSettings{
    ClientSetting{"client.secure.",
                  "SecureConfig",
                  {{{"cert", "cert"},
                    {"key", "key"},
                    {"cacert", "cacert"},
                    {"insecure-transport", "insecure-transport"},
                    {"insecure-skip-tls-verify", "insecure-skip-tls-verify"}}}},
    ClientSetting{"client.auth.", "AuthConfig", {{{"username", "user"}, {"password", "password"}}}},
    ClientSetting{"client.",
                  "ConfigSpec",
                  {{{"endpoints", "endpoints"},
                    {"request-timeout", "request-timeout"},
                    {"dial-timeout", "dial-timeout"},
                    {"keepalive-time", "keepalive-time"},
                    {"keepalive-timeout", "keepalive-timeout"}}}},
    ClientSetting{"", "DiscoveryConfig", {{{"token", "token"}}}}};

const ClientSetting& folder_of(std::string_view inner) {
  return *std::ranges::find_if(kClientSettings, [&](const ClientSetting& folder) {
    return inner.starts_with(folder.folder);
  });
}

std::string flag_of_discovery(std::string_view inner) {
  const ClientSetting& folder = folder_of(inner);
  inner.remove_prefix(folder.folder.size());
  for (const auto& [name, flag] : folder.flags) {
    if (!name.empty() && name == inner) return text("{}{}", kDiscoveryFlags, flag);
  }
  return {};
}

// Returns the flag that is equivalent to a nested setting, or an empty string if there is none.
std::string flag_of_inner(const SettingGroup& group, std::string_view inner) {
  if (group.prefix == "socket-") return text("socket-{}", inner);
  if (group.prefix == kDiscoveryFlags) return flag_of_discovery(inner);
  const bool is_of_peers = group.prefix == "peer-";
  if (inner == "allowed-cn") return is_of_peers ? "peer-cert-allowed-cn" : "";
  if (inner == "allowed-hostname") {
    return is_of_peers ? "peer-cert-allowed-hostname" : "client-cert-allowed-hostname";
  }
  if (std::ranges::find(kSecurityNames, inner) == kSecurityNames.end()) return {};
  return text("{}{}", group.prefix, inner);
}

std::string flag_of_setting(std::string_view name) {
  if (const SettingGroup* group = group_of(name)) {
    return flag_of_inner(*group, name.substr(group->name.size() + 1));
  }
  if (name == "experimental-snapshot-catch-up-entries") {
    return "experimental-snapshot-catchup-entries";
  }
  const bool is_elsewhere = std::ranges::find(kNoSettings, name) != kNoSettings.end() ||
                            (name.starts_with("peer-") && !name.starts_with("peer-transport")) ||
                            name.starts_with("client-") || name.starts_with("socket-");
  return is_elsewhere ? std::string() : std::string(name);
}

std::string_view json_kind(SettingKind kind) {
  switch (kind) {
    case SettingKind::Text: return "string";
    case SettingKind::Bool: return "bool";
    case SettingKind::Number: return "number";
    case SettingKind::List: return "array";
    case SettingKind::Map: return "object";
  }
  return "";
}

// requires: it is a type of numbers
bool fits(GoType type, std::string_view number) {
  if (type == GoType::Uint32) return whole_number<std::uint32_t>(number).has_value();
  if (type == GoType::Uint || type == GoType::Uint64) return whole_number(number).has_value();
  return whole_number<std::int64_t>(number).has_value();
}

SettingKind kind_for(GoType type) {
  switch (type) {
    case GoType::Text: return SettingKind::Text;
    case GoType::Switch: return SettingKind::Bool;
    case GoType::List: return SettingKind::List;
    case GoType::Uint:
    case GoType::Uint32:
    case GoType::Uint64:
    case GoType::Int:
    case GoType::Int64:
    case GoType::Time: return SettingKind::Number;
  }
  return SettingKind::Text;
}

std::unexpected<Error> type_error(const FileSetting& setting, std::string_view go_type,
                                  bool wants_number = false) {
  const SettingGroup* group = group_of(setting.name);
  std::string_view outer = group == nullptr ? "configYAML" : group->go_type;
  if (group != nullptr && group->prefix == kDiscoveryFlags) {
    outer = folder_of(std::string_view(setting.name).substr(group->name.size() + 1)).go_type;
  }
  return fail(
      Errc::Syntax,
      text("error unmarshaling JSON: while decoding JSON: json: cannot unmarshal {}{} into Go "
           "struct field {}.{} of type {}",
           json_kind(setting.kind),
           wants_number && setting.kind == SettingKind::Number ? " " + setting.value : "", outer,
           setting.name, go_type));
}

// Lists of hosts and names have become lists in files before they did on the command line.
GoType type_of_setting(const EtcdFlag& row) {
  const bool is_list = row.name == "discovery-endpoints" || row.name == "peer-cert-allowed-cn" ||
                       row.name == "peer-cert-allowed-hostname" ||
                       row.name == "client-cert-allowed-hostname";
  return is_list ? GoType::List : row.type;
}

Result<std::string> value_of(const FileSetting& setting, const EtcdFlag& row) {
  const GoType type = type_of_setting(row);
  const bool is_right = setting.kind == kind_for(type) &&
                        (setting.kind != SettingKind::Number || fits(type, setting.value));
  const bool wants_number = kind_for(type) == SettingKind::Number;
  if (!is_right) return type_error(setting, to_text(type), wants_number);
  return type == GoType::Time ? setting.value + "ns" : setting.value;
}

}  // namespace

Result<std::vector<FlagSetting>> read_etcd_settings(std::string_view bytes,
                                                    std::optional<server::Version> version) {
  const auto settings = parse_settings(bytes);
  if (!settings) return fail(settings.error());
  std::vector<FlagSetting> out;
  for (const FileSetting& setting : *settings) {
    const auto* group = std::ranges::find(kGroups, setting.name, &SettingGroup::name);
    if (group != kGroups.end()) {
      if (setting.kind == SettingKind::Map) continue;
      return type_error(setting, text("{}.{}", group->package, group->go_type));
    }
    const std::string flag = flag_of_setting(setting.name);
    const EtcdFlag* row = flag.empty() ? nullptr : find_flag_row(flag);
    const bool is_known = row != nullptr && row->effect != FlagEffect::Ignored &&
                          (!version || is_known_to(*row, *version));
    if (!is_known) continue;
    auto value = value_of(setting, *row);
    if (!value) return fail(value.error());
    out.push_back({.flag = flag, .value = std::move(*value)});
  }
  return out;
}

}  // namespace orrery::etcd
