// Implements the commands that move along the timeline and between branches. Moving changes nothing, and acting in
// the past starts a new branch.
#include <array>

#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/debugger/notable_steps.h"
#include "script/console/interpreter.h"
#include "script/console/runs/edited_replay.h"

namespace orrery::script {

namespace {

std::size_t length_of_branch(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

Result<void> back_notable(Interpreter& on, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count && on.timeline().position() > 0; ++i) {
    if (auto gone = back_to_notable(on); !gone) return gone;
  }
  return {};
}

Result<void> back(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t count = arguments.count("N", 1);
  if (arguments.has("notable")) return back_notable(on, count);
  const std::size_t position = on.timeline().position();
  if (count > position) {
    return fail(Errc::InvalidState,
                text("there are only {} steps before the current one", position));
  }
  return on.go_to(position - count);
}

Result<void> forward(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t count = arguments.count("N", 1);
  const std::size_t position = on.timeline().position();
  const std::size_t left = length_of_branch(on.timeline()) - position;
  if (count > left) {
    return fail(
        Errc::InvalidState,
        text("there are only {} recorded steps after the current one; `step` runs new ones", left));
  }
  return on.go_to(position + count);
}

Result<void> jump(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("COUNT")) return on.go_to(arguments.count("COUNT", 0));
  return go_to_mark(on, arguments.text("NAME"));
}

Result<void> mark(Interpreter& on, const Arguments& arguments) {
  mark_cursor(on, arguments.text("NAME"));
  return {};
}

Result<void> branch(Interpreter& on, const Arguments& arguments) {
  return on.start_branch(arguments.text("NAME"));
}

Result<void> switch_branch(Interpreter& on, const Arguments& arguments) {
  return on.switch_to(arguments.text("NAME"));
}

Result<void> branches(Interpreter& on, const Arguments& /*none*/) {
  const auto& all = on.timeline().branches();
  for (sim::BranchId no = 0; no < all.size(); ++no) {
    const sim::Branch& one = all[no];
    const std::string origin =
        one.parent == no ? "" : text(", from {} at step {}", all[one.parent].name, one.fork);
    on.print(text("{} {}: {} steps{}", no == on.timeline().branch() ? "*" : " ", one.name,
                  one.length(), origin));
  }
  return {};
}

Result<void> rerun(Interpreter& on, const Arguments& /*none*/) {
  const auto replay = replay_edited(on, on.progress_callback());
  if (!replay) return fail(replay.error());
  on.say_prose(Piece::Wording::Free, report_of(*replay, on.timeline().config().program));
  return {};
}

constexpr std::array kTimeCommands{
    CommandRow{.name = "back",
               .move = CursorMove::Step,
               .usage = "[notable] [N]",
               .help = "undoes the last N steps, or goes back by N notable events (see `step`)",
               .example = "back 3",
               .default_arguments = "1",
               .act = back},
    CommandRow{.name = "forward",
               .move = CursorMove::Step,
               .usage = "[N]",
               .help = "redoes N steps that `back` undid",
               .example = "forward 3",
               .default_arguments = "1",
               .act = forward},
    CommandRow{.name = "jump",
               .move = CursorMove::Travel,
               .usage = "(COUNT | NAME)",
               .help = "goes to a step, given by its number or by a name set with `mark`",
               .example = "jump 120",
               .act = jump},
    CommandRow{.name = "mark",
               .usage = "NAME",
               .help = "names the current step, so that `jump` can return to it",
               .example = "mark before-election",
               .act = mark},
    CommandRow{.name = "branch",
               .usage = "[NAME]",
               .help = "starts a new branch of the timeline at the current step",
               .example = "branch what-if",
               .act = branch},
    CommandRow{.name = "switch",
               .move = CursorMove::Travel,
               .usage = "NAME",
               .help = "switches to another branch of the timeline",
               .example = "switch main",
               .act = switch_branch},
    CommandRow{.name = "branches",
               .traits = {Trait::Inspects},
               .help = "lists the branches of the timeline",
               .example = "branches",
               .act = branches},
    CommandRow{.name = "rerun",
               .traits = {Trait::Replays},
               .help = "replays this branch's faults and schedule against your edited program, as "
                       "a new branch, or against your edited C++ function, as a new run",
               .example = "rerun",
               .act = rerun},
};

}  // namespace

std::span<const CommandRow> time_commands() {
  return kTimeCommands;
}

}  // namespace orrery::script
