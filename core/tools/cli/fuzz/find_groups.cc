#include "cli/fuzz/find_groups.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::cli {
namespace {

std::vector<std::string> operations_and_faults_in(std::string_view script) {
  constexpr std::array<std::string_view, 6> kIgnored{"cluster", "run",    "step",
                                                     "until",   "settle", "show"};
  std::set<std::string> names;
  for (const std::string_view line : lines_in(script)) {
    const std::vector<std::string_view> words = split_fields(line);
    if (words.empty() || words[0].starts_with('#')) continue;
    if (words[0] == "expect") break;  // what follows only shows the harm
    const std::string_view name = words[0] == "repeat" && words.size() > 2 ? words[2] : words[0];
    if (std::ranges::find(kIgnored, name) == kIgnored.end()) names.emplace(name);
  }
  return {names.begin(), names.end()};
}

std::vector<std::string> first_seeds_of(const FindGroup& group, std::size_t max_seeds) {
  std::vector<std::string> seeds;
  for (const std::uint64_t seed : group.seeds) {
    if (seeds.size() < max_seeds) seeds.push_back(std::to_string(seed));
  }
  return seeds;
}

}  // namespace

std::vector<FindGroup> group_finds(const std::vector<ReportedFind>& finds) {
  std::vector<FindGroup> groups;
  for (const ReportedFind& find : finds) {
    std::vector<std::string> commands = operations_and_faults_in(find.script);
    const auto group = std::ranges::find_if(groups, [&](const FindGroup& one) {
      return one.example.invariant == find.invariant && one.commands == commands;
    });
    if (group == groups.end()) {
      groups.push_back({std::move(commands), {find.seed}, find});
      continue;
    }
    group->seeds.push_back(find.seed);
    if (lines_in(find.script).size() < lines_in(group->example.script).size()) {
      group->example = find;
    }
  }
  return groups;
}

std::string groups_text(const std::vector<FindGroup>& groups) {
  constexpr std::size_t kSeedsShown = 10;
  std::string lines;
  for (const FindGroup& group : groups) {
    lines += text("{}{}: {} ({}{})\n", group.example.invariant,
                  group.commands.empty() ? "" : " with " + joined(group.commands, ", "),
                  count_text(group.seeds.size(), "seed"),
                  joined(first_seeds_of(group, kSeedsShown), ", "),
                  group.seeds.size() > kSeedsShown ? ", ..." : "");
    if (group.example.script.empty()) continue;
    lines += text("  # The shortest script, from seed {}:\n", group.example.seed);
    for (const std::string_view line : lines_in(group.example.script)) {
      lines += text("  {}\n", line);
    }
  }
  return lines;
}

OrderedJson groups_json(const std::vector<FindGroup>& groups) {
  OrderedJson objects = OrderedJson::array();
  for (const FindGroup& group : groups) {
    objects.push_back({{"claim", group.example.invariant},
                       {"commands", group.commands},
                       {"seeds", group.seeds},
                       {"example", group.example.seed}});
  }
  return objects;
}

}  // namespace orrery::cli
