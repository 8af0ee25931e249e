#include "script/console/shell/etcd_line.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <utility>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/placeholders.h"
#include "server/startup/server_flags.h"

namespace orrery::script {

namespace {

// Whether the first flag's value is valid depends on the second.
constexpr auto kCheckedTogether = std::to_array<std::pair<const char*, const char*>>({
    {"election-timeout", "heartbeat-interval"},
    {"heartbeat-interval", "election-timeout"},
    {"experimental-enable-lease-checkpoint-persist", "experimental-enable-lease-checkpoint"},
});

// The flag's name and value for `cluster`, or nothing if `cluster` has no such flag or rejects the value.
std::optional<std::pair<std::string, std::string>> cluster_flag(const std::string& name,
                                                                const Variables& flags) {
  std::string shared = name == "feature-gates" ? name : "";
  server::each_server_flag([&](const server::ServerFlagRow& row, auto /*field*/) {
    if (!row.lines.empty() && (name == row.name || name == row.old_name)) shared = row.name;
  });
  if (shared.empty()) return std::nullopt;
  std::string value = flags.at(name) + (shared == "election-timeout" ? "ms" : "");
  std::string line = text("cluster 1 --{}={}", shared, word_text(value));
  for (const auto& [one, other] : kCheckedTogether) {
    if (shared != one || !flags.contains(other)) continue;
    line += text(" --{}={}", other, word_text(flags.at(other)));
  }
  if (!parse_command({.file = "", .number = 1, .text = line})) return std::nullopt;
  return std::pair(std::move(shared), std::move(value));
}

// Counts the members: 2 for "a=http://x:2380,a=http://y:2380,b=http://z:2380". Returns 0 if `cluster` cannot start that
// many.
std::uint32_t size_of_initial_cluster(const std::string& list) {
  constexpr std::size_t kMaxMembers = 9;
  std::set<std::string> names;
  for (const std::string& one : split_list(list)) names.insert(one.substr(0, one.find('=')));
  return names.size() > kMaxMembers ? 0 : static_cast<std::uint32_t>(names.size());
}

std::string cluster_command(std::uint32_t members, const Variables& flags) {
  std::string out = text("cluster {}", members);
  for (const auto& [name, value] : flags) out += text(" --{}={}", name, value);
  return out;
}

std::string note_of_start(const std::string& flags, const std::string& command) {
  return flags.empty() ? text("started one member with `{}`", command)
                       : text("applied {} as `{}`", flags, command);
}

std::string note_of_running_members(const std::string& flags, const std::string& command) {
  return text("ignored {}, because the members are already running; `{}` starts a new run",
              flags.empty() ? "this line" : flags, command);
}

Variables etcd_flags_in_environment(const Variables& environment) {
  constexpr std::string_view kPrefix = "ETCD_";
  Variables out;
  for (const auto& [variable, value] : environment) {
    // Installation instructions keep the release to download in ETCD_VER or ETCD_VERSION.
    if (!variable.starts_with(kPrefix) || variable.starts_with("ETCD_VER")) continue;
    std::string name = variable.substr(kPrefix.size());
    for (char& c : name) c = c == '_' ? '-' : lower_case(c);
    out[name] = value;
  }
  return out;
}

}  // namespace

Variables etcd_flags_of(const SourceLine& line, const Variables& environment) {
  Variables out = etcd_flags_in_environment(environment);
  std::string* awaits_value = nullptr;
  for (const Word& word : all_tokens(line).value_or(std::vector<Word>())) {
    const std::size_t begin = word.text.find_first_not_of('-');
    const std::size_t equals = word.text.find('=');
    if (begin == 0 || begin == std::string::npos || !is_letter(word.text[begin])) {
      if (awaits_value != nullptr && word.text != "&") *awaits_value = word.text;
      awaits_value = nullptr;
      continue;
    }
    std::string& value = out[word.text.substr(begin, equals - begin)];
    value = equals == std::string::npos ? "true" : word.text.substr(equals + 1);
    awaits_value = equals == std::string::npos ? &value : nullptr;
  }
  return out;
}

void EtcdLines::take(const SourceLine& line, const Variables& flags, std::uint32_t members,
                     bool may_restart, TranslatedCommand& out) {
  // It starts no member, and its pasted output gets a note.
  if (flags.contains("version")) {
    out.notes.emplace_back("ignored `etcd --version`");
    return;
  }
  Variables variables = applied_;
  const auto finds_peers = [](const auto& flag) {
    return flag.first == "initial-cluster" || flag.first.starts_with("discovery");
  };
  has_size_ = has_size_ || std::ranges::any_of(flags, finds_peers);
  std::uint32_t size = has_size_ ? members : 1;
  std::vector<std::string> supported;
  std::vector<std::string> ignored;
  for (const auto& [name, value] : flags) {
    const auto flag = cluster_flag(name, flags);
    const std::uint32_t listed = name == "initial-cluster" ? size_of_initial_cluster(value) : 0;
    if (flag) variables[flag->first] = flag->second;
    if (listed != 0) size = listed;
    (flag || listed != 0 ? supported : ignored).push_back("--" + name);
  }
  const std::string command = cluster_command(size, variables);
  const bool differs = size != members || variables != applied_;
  const std::string applied = joined(supported, ", ");
  if (differs && may_restart) {
    applied_ = variables;
    ++clusters_;
    out.lines.push_back({line.file, line.number, command});
    out.notes.push_back(note_of_start(applied, command));
  } else if (differs) {
    out.notes.push_back(note_of_running_members(applied, command));
  } else {
    out.notes.emplace_back(kAlreadyRunning);
  }
  if (ignored.empty()) return;
  out.notes.push_back(text("ignored {}; `help cluster` lists the settings of a simulated cluster",
                           joined(ignored, ", ")));
}

}  // namespace orrery::script
