#include "script/scenario/standing_lines.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.h"
#include "script/console/syntax/parser.h"

namespace orrery::scenario {
namespace {

UserLine standing_line(std::string text, UserLine::Kind kind, std::size_t position) {
  return {.text = std::move(text), .kind = kind, .begin = position, .end = position};
}

void add_missing_faults(const script::Interpreter& run, std::size_t position, UserLines& lines,
                        std::vector<std::string>& later, UserLines& out) {
  const auto fired = run.conditions().fired(run.timeline(), SIZE_MAX);
  std::vector<std::string> alive;
  for (const script::FiredFault& one : fired) {
    if (!one.armed_by.empty()) alive.push_back(one.armed_by);
  }
  for (std::string& one : run.conditions().waiting_lines(run.timeline()))
    alive.push_back(std::move(one));
  UserLines kept;
  for (UserLine& line : lines) {
    const auto found = std::ranges::find(alive, line.armed);
    if (!line.armed.empty() && found == alive.end()) {
      later.push_back(line.text);
      continue;
    }
    if (found != alive.end()) alive.erase(found);
    kept.push_back(std::move(line));
  }
  lines = std::move(kept);
  for (const std::string& one : alive)
    out.emplace_back(standing_line(one, UserLine::Kind::WaitingFault, position)).armed = one;
}

void add_missing_invariants(const script::Interpreter& run, std::size_t position,
                            const UserLines& lines, UserLines& out) {
  std::map<std::string, std::string> stated;  // each name's condition
  for (const UserLine& line : lines) {
    if (line.kind != UserLine::Kind::Invariant || !line.error.empty()) continue;
    const auto command = command_of(line);
    stated.erase(name_in(line));
    if (const script::Arguments* always = script::arguments_of(command->body, "always"))
      stated[name_in(line)] = to_text(always->expression("CONDITION"));
  }
  UserLines added;
  for (const script::WatchedInvariant& one : run.invariants()) {
    const auto found = stated.find(one.name);
    if (found != stated.end() && found->second == to_text(one.invariant)) {
      stated.erase(found);
    } else {
      added.push_back(line_stating(one, position));
    }
  }
  for (const auto& [name, condition] : stated)
    out.push_back(standing_line("forget " + name, UserLine::Kind::Invariant, position));
  out.insert(out.end(), added.begin(), added.end());
}

}  // namespace

UserLine line_stating(const script::WatchedInvariant& invariant, std::size_t position) {
  return standing_line(text("always {}: {}", invariant.name, to_text(invariant.invariant)),
                       UserLine::Kind::Invariant, position);
}

bool has_anything_standing(const script::Interpreter& run, const UserLines& lines) {
  return !run.invariants().empty() || run.conditions().knows_a_condition() ||
         std::ranges::any_of(lines, [](const UserLine& line) {
           return !line.armed.empty() || line.kind == UserLine::Kind::Invariant;
         });
}

UserLines missing_lines(const script::Interpreter& run, std::size_t position, UserLines& lines,
                        std::vector<std::string>& later) {
  UserLines out;
  add_missing_faults(run, position, lines, later, out);
  if (!run.is_lab_run()) add_missing_invariants(run, position, lines, out);
  for (UserLine& line : out) {
    const auto meant = command_of(line);
    const auto written = std::ranges::find_if(later, [&](const std::string& one) {
      const auto command = script::parse_command_text("", one);
      return meant && command && command->body == meant->body;
    });
    if (written == later.end()) continue;
    line.text = *written;
    later.erase(written);
  }
  return out;
}

bool insert_aside(UserLine aside, UserLines& lines) {
  const auto above = std::ranges::find(lines.rbegin(), lines.rend(), aside.begin, &UserLine::end);
  if (above == lines.rend()) return false;
  lines.insert(above.base(), std::move(aside));
  return true;
}

}  // namespace orrery::scenario
