#include "search/fuzz/line_simplification.h"

#include <algorithm>
#include <array>
#include <bit>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "server/simulator/crash_points.h"

namespace orrery::fuzz {
namespace {

// Longer than a client waits, so that a request waits for its response as it does in a script.
constexpr Nanos kFullWait = seconds(10);

bool is_failpoint_name(std::string_view point) {
  return !point.contains('.');
}

// etcd's failpoints in the same phase, which `orrery confirm` can set in a real member.
std::vector<std::string> failpoints_like(const std::string& name) {
  std::vector<std::string> out;
  const auto point = server::find_crash_point(name);
  if (!point || is_failpoint_name(name)) return out;
  const server::CrashPlace& own = point->places.front();
  for (const std::string& other : server::crash_point_names()) {
    if (!is_failpoint_name(other)) break;
    const auto failpoint = server::find_crash_point(other);
    const auto is_near = [&](const server::CrashPlace& place) {
      return place.lane == own.lane || (own.lane == "commit" && place.phase.starts_with("commit"));
    };
    if (std::ranges::any_of(failpoint->places, is_near)) out.push_back(other);
  }
  return out;
}

// A line has placeholders until it is played, so the parser cannot read its arguments yet. Its row is known.
bool has_command(const ScenarioLine& line, std::string_view name) {
  const script::CommandRow* row =
      script::find_command(std::string_view(line.command).substr(0, line.command.find(' ')));
  return row != nullptr && row->name == name;
}

// The command without one flag or one request of a transaction, or with a plainer word.
std::vector<std::string> simpler_commands(const ScenarioLine& line) {
  std::vector<std::string> out;
  const std::string& command = line.command;
  const std::vector<std::string_view> words = split_fields(command, " ;");
  if (words.empty() || has_command(line, "perform")) return out;
  const auto start_of = [&](std::string_view word) {
    return static_cast<std::size_t>(word.data() - command.data());
  };
  const auto before = [&](std::string_view word) { return command.substr(0, start_of(word) - 1); };
  const auto replace = [&](std::string_view word, const char* with) {
    out.push_back(before(word) + with + command.substr(start_of(word) + word.size()));
  };
  if (words.size() > 2 && words[0] == "as") out.push_back(command.substr(start_of(words[2])));
  if (words.size() > 1 && (has_command(line, "heal") || has_command(line, "release")))
    out.emplace_back(words[0]);
  if (const auto keep = std::ranges::find(words, "keep"); keep != words.end())
    out.insert(out.end(), {before(*keep), before(*keep) + " keep all"});
  constexpr std::array<std::string_view, 2> kNoCompares{"if", "then"};
  const auto branch = std::ranges::search(words, kNoCompares);
  if (!branch.empty() && command.contains(';')) {
    out.push_back(command.substr(command.rfind(';') + 2) +
                  before(branch.front()).substr(words[0].size()));
    out.push_back(before(branch.back()) + " then" + command.substr(command.find(';') + 1));
  }
  for (const std::string_view word : std::span(words).subspan(1)) {
    if (word.starts_with("--") || word.starts_with("Msg")) replace(word, "");
    if (word.starts_with("xxx")) replace(word, " $value");
    if (word == "b" || word == "c") replace(word, " a");
  }
  return out;
}

void add_simpler_waits(const ScenarioLine& line, std::vector<ScenarioLine>& out) {
  const WaitKind kind = line.wait.kind;
  const auto add = [&](WaitCondition wait, Nanos limit) {
    out.push_back({line.command, std::move(wait), limit, line.times, line.leader});
  };
  if (kind == WaitKind::Point) {
    add({}, {});
    for (std::string& name : failpoints_like(line.wait.name)) {
      add({kind, line.wait.member, 0, std::move(name)}, line.limit);
    }
    return;
  }
  if (kind != WaitKind::Settled) add({WaitKind::Settled}, kFullWait);
  if (kind == WaitKind::Settled || kind == WaitKind::Elected) return;
  for (const Nanos time : {millis(10), millis(200), seconds(1), seconds(2), seconds(6)}) {
    if (kind != WaitKind::Time || time < line.limit) add({WaitKind::Time}, time);
    if (kind != WaitKind::Time && kind != WaitKind::Steps) break;
  }
  if (kind != WaitKind::Steps) return;
  add({WaitKind::Elected}, seconds(5));
  if (line.wait.count > 1) add({.kind = kind, .count = line.wait.count / 2}, {});
}

std::uint64_t line_cost(const ScenarioLine& line) {
  std::uint64_t cost = 10'000 + 4 * std::min<std::uint64_t>(line.text.size(), 200) + line.times;
  cost += static_cast<std::uint64_t>(std::ranges::count(line.command, 'b') +
                                     std::ranges::count(line.command, 'c'));
  const WaitKind kind = line.wait.kind;
  if (has_command(line, "perform")) cost += 1'000;
  if (has_command(line, "campaign")) cost += 300;
  if (kind == WaitKind::Steps)
    cost += 500 + 8 * static_cast<std::uint64_t>(std::bit_width(line.wait.count));
  if (kind == WaitKind::Point && !is_failpoint_name(line.wait.name)) cost += 200;
  if (kind == WaitKind::Time) {
    cost += 20 + 16 * static_cast<std::uint64_t>(
                          std::bit_width(static_cast<std::uint64_t>(line.limit.value()) >> 23U));
  }
  return cost;
}

template <class T>
bool are_alike(const std::vector<T>& of_members) {
  return std::ranges::adjacent_find(of_members, std::ranges::not_equal_to()) == of_members.end();
}

std::vector<sim::WorldConfig> with_one_default_setting(const sim::WorldConfig& config) {
  std::vector<sim::WorldConfig> out;
  const server::Settings defaults;
  const auto reset = [&](auto group) {
    if (config.settings.*group == defaults.*group) return;
    out.push_back(config);
    out.back().settings.*group = defaults.*group;
  };
  using server::Settings;
  reset(&Settings::snapshots), reset(&Settings::compaction), reset(&Settings::checks);
  reset(&Settings::leases), reset(&Settings::members), reset(&Settings::raft);
  reset(&Settings::store);
  if (config.settings.raft.max_append_entries != 0) {
    out.push_back(config);
    out.back().settings.raft.max_append_entries = 0;
    out.push_back(config);
    out.back().settings.raft = {.max_append_entries = config.settings.raft.max_append_entries};
  }
  return out;
}

}  // namespace

std::vector<ScenarioLine> simpler_lines(const ScenarioLine& line) {
  std::vector<ScenarioLine> out;
  if (line.wait.kind != WaitKind::None) add_simpler_waits(line, out);
  if (has_command(line, "campaign")) {
    out.push_back({.wait = {WaitKind::Elected}, .limit = seconds(5), .leader = line.leader});
  }
  if (line.text.ends_with(" &")) {
    out.push_back(line);
    out.back().limit = kFullWait;
  }
  for (const std::uint32_t times : {1U, line.times / 2, line.times - 1}) {
    if (times == 0 || times >= line.times) continue;
    out.push_back(line);
    out.back().times = times;
  }
  for (std::string& command : simpler_commands(line)) {
    out.push_back(line);
    out.back().command = std::move(command);
  }
  return out;
}

std::vector<ScenarioLine> merged_lines(const ScenarioLine& first, const ScenarioLine& second) {
  std::vector<ScenarioLine> out;
  const auto is_request = [](const ScenarioLine& line) {
    return line.wait.kind == WaitKind::None &&
           (line.limit != Nanos(0) || line.text.ends_with(" &"));
  };
  if (is_request(first) && second.command.empty()) out.emplace_back(first).limit = kFullWait;
  if (is_request(first) && is_request(second)) {
    for (ScenarioLine line : {first, second}) {
      line.times = first.times + second.times;
      line.limit = kFullWait;
      out.push_back(std::move(line));
    }
  }
  if (first.command.empty() && second.command.empty()) {
    const bool are_times = first.wait.kind == WaitKind::Time && second.wait.kind == WaitKind::Time;
    if (are_times) out.emplace_back(first).limit = first.limit + second.limit.value();
    const bool are_steps =
        first.wait.kind == WaitKind::Steps && second.wait.kind == WaitKind::Steps;
    if (are_steps) out.emplace_back(first).wait.count += second.wait.count;
    out.push_back({.wait = {WaitKind::Settled}, .limit = kFullWait, .leader = first.leader});
    out.push_back({.wait = {WaitKind::Time}, .limit = seconds(3), .leader = first.leader});
  }
  return out;
}

std::vector<sim::WorldConfig> simpler_configs(const sim::WorldConfig& config) {
  std::vector<sim::WorldConfig> out;
  const bool can_resize = are_alike(config.bugs) && are_alike(config.omitted_rules) &&
                          config.places.empty() && config.worlds.empty() && config.program.empty();
  for (const std::uint32_t members : {1U, 3U}) {
    if (!can_resize || members >= config.members) break;
    sim::WorldConfig& smaller = out.emplace_back(config);
    smaller.members = members;
    if (!smaller.bugs.empty()) smaller.bugs.resize(members);
    if (!smaller.omitted_rules.empty()) smaller.omitted_rules.resize(members);
  }
  // With seed 2, n1 is the first leader of three, and it is where requests go by default.
  for (const std::uint64_t seed : {1U, 2U}) {
    if (seed != config.seed) out.emplace_back(config).seed = seed;
  }
  for (sim::WorldConfig& one : with_one_default_setting(config)) out.push_back(std::move(one));
  return out;
}

std::uint64_t reading_cost(const FuzzScenario& scenario) {
  const sim::WorldConfig& config = scenario.config;
  std::uint64_t cost = std::uint64_t{1'000} * config.members +
                       200 * with_one_default_setting(config).size() +
                       std::min<std::uint64_t>(config.seed, 3) * 20;
  for (const ScenarioLine& line : scenario.lines) cost += line_cost(line);
  return cost;
}

}  // namespace orrery::fuzz
