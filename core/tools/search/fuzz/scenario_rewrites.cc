#include "search/fuzz/scenario_rewrites.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/strings/split.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/command_tokens.h"
#include "script/language/text/duration.h"

namespace orrery::fuzz {
namespace {

using scenario::UserLine;

// A line that `change` leaves alone keeps the user's spelling.
UserLine with_arguments(UserLine line, const auto& change) {
  auto command = command_of(line);
  auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr) return line;
  bool has_changed = false;
  plain->arguments.change([&](const std::string& name, const std::string& was) {
    std::string now = change(name, was);
    has_changed = has_changed || now != was;
    return now;
  });
  if (has_changed) line.text = script::to_text(command->body);
  return line;
}

UserLine with_argument(const UserLine& line, std::string_view wanted, const std::string& value) {
  return with_arguments(line, [&](const std::string& name, const std::string& was) {
    return name == wanted ? value : was;
  });
}

}  // namespace

UserLine without_revisions(UserLine line, std::int64_t from, std::int64_t to) {
  if (from >= to) return line;
  return with_arguments(std::move(line), [&](const std::string& name, const std::string& was) {
    const auto revision = whole_number<std::int64_t>(was);
    if (!course::is_one_of(name, {"REVISION", "--rev"}) || revision <= from) return was;
    return std::to_string(std::max(from, *revision - (to - from)));
  });
}

scenario::UserLines with_members(scenario::UserLines lines, std::uint32_t members) {
  script::Command cluster = command_of(lines.front()).value();
  get<script::Cluster>(cluster.body).members = members;
  lines.front().text = script::to_text(cluster.body);
  if (members > 1) return lines;
  for (UserLine& line : lines) {
    line = with_arguments(line, [](const std::string& name, const std::string& was) {
      return course::is_one_of(name, {"MEMBER", "--endpoints", "--via", "--crash"}) ? "n1" : was;
    });
  }
  return lines;
}

std::vector<UserLine> shorter_forms(const UserLine& line) {
  const auto command = command_of(line);
  if (!command) return {};
  std::vector<UserLine> out;
  if (const script::Arguments* repeat = script::arguments_of(command->body, "repeat")) {
    if (const auto once = script::nested_command(command->body)) {
      out.push_back(line);
      out.back().text = script::to_text(*once);
    }
    const std::uint64_t count = repeat->count("COUNT", 1);
    for (const std::uint64_t fewer : std::set{count / 2, count * 3 / 4, count - 1}) {
      if (fewer > 1 && fewer < count)
        out.push_back(with_argument(line, "COUNT", std::to_string(fewer)));
    }
  }
  if (const script::Arguments* run = script::arguments_of(command->body, "run")) {
    // A wait that only just suffices would not do so on real etcd.
    for (const Nanos shorter : {millis(500), seconds(1), seconds(3), seconds(10), seconds(30)}) {
      if (shorter < run->duration("DURATION"))
        out.push_back(with_argument(line, "DURATION", script::duration_text(shorter)));
    }
  }
  return out;
}

}  // namespace orrery::fuzz
