#include "script/scenario/recording/fault_spelling.h"

#include <vector>

#include "base/text.h"
#include "script/console/syntax/command_table.h"
#include "script/console/syntax/parser.h"
#include "script/faults/fault_actions.h"

namespace orrery::scenario {
namespace {

std::vector<std::string> commands_that_cut(const sim::Cut& cut, std::uint32_t members) {
  const std::string flag = cut.is_silent ? "--silent " : "";
  const std::string from = server::to_text(cut.from);
  const std::string to = server::to_text(cut.to);
  std::vector<std::string> out{
      text("cut {}{}->{}", flag, from, to), text("cut {}{}<->{}", flag, from, to),
      text("partition {}{}", flag, from), text("partition --one-way {}{}", flag, from)};
  for (std::uint32_t no = 1; no <= members; ++no)
    out.push_back(text("partition {}{} n{}", flag, from, no));
  return out;
}

// Of two that take the same steps, the first is preferred.
std::vector<std::string> commands_that_may_begin_with(const sim::Action& action,
                                                      const sim::World& world) {
  if (const auto* crash = get_if<sim::Crash>(&action))
    return {text("crash n{}", crash->member), text("crash n{} keep all", crash->member)};
  if (const auto* start = get_if<sim::Restart>(&action))
    return {text("restart n{}{}", start->member, server::to_text(start->flags))};
  if (const auto* join = get_if<sim::Join>(&action)) return {text("join n{}", join->member)};
  if (const auto* clock = get_if<sim::SetClock>(&action))
    return {text("clock n{} {}", clock->member, clock->pace)};
  if (const auto* cut = get_if<sim::Cut>(&action))
    return commands_that_cut(*cut, world.member_count());
  if (const auto* heal = get_if<sim::HealLink>(&action)) {
    const std::string from = server::to_text(heal->from);
    const std::string to = server::to_text(heal->to);
    return {"heal", "heal " + from, "heal " + to, text("heal {}<->{}", from, to),
            text("heal {}->{}", from, to)};
  }
  return {script::fault_command_of(action)};
}

// How many steps from `first` on are the command's, or 0 if it takes others.
std::size_t steps_taken_by(const std::string& line, const sim::Timeline& timeline,
                           std::size_t first, const sim::World& world) {
  const auto command = script::parse_command_text("", line);
  const auto* plain = command ? get_if<script::PlainCommand>(&command->body) : nullptr;
  // `stop` would also wait until the member is down, and so delay the lines after it.
  if (plain == nullptr || plain->row->actions == nullptr || plain->row->name == "stop") return 0;
  const auto actions = plain->row->actions(world, plain->arguments).value_or(script::Actions()).all;
  if (first + actions.size() > timeline.branches()[timeline.branch()].length() + 1) return 0;
  for (std::size_t i = 0; i < actions.size(); ++i) {
    if (actions[i] != timeline.action_before(first + i)) return 0;
  }
  return actions.size();
}

std::string line_that_sends(const sim::Submit& submit) {
  const std::string line = client::line_of(submit.command);
  const auto command = script::parse_command_text("", line);
  if (command && get<script::PlainCommand>(command->body).row->is_call)
    return text("as c{}: {} &", submit.client, line);
  return "perform " + sim::to_text(sim::Action(submit));
}

}  // namespace

SpelledActions spell_actions(const sim::Timeline& timeline, std::size_t first,
                             const sim::World& world) {
  const sim::Action action = timeline.action_before(first);
  if (const auto* submit = get_if<sim::Submit>(&action)) return {line_that_sends(*submit)};
  SpelledActions best{.line = {}, .count = 0};
  for (std::string& line : commands_that_may_begin_with(action, world)) {
    const std::size_t count = steps_taken_by(line, timeline, first, world);
    if (count > best.count) best = {std::move(line), count};
  }
  return best.count > 0 ? best : SpelledActions{"perform " + sim::to_text(action)};
}

}  // namespace orrery::scenario
