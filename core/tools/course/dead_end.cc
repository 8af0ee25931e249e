#include "course/dead_end.h"

#include <algorithm>
#include <span>
#include <vector>

#include "base/text.h"
#include "course/grade.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {
namespace {

// In a run with faults, a line such as `settle` may never end. There is one callback for every 16 steps.
constexpr std::size_t kMaxSolutionCallbacks = 10'000;
// The last few commands are tried one by one. Earlier ones are bisected, because each press of Step is a command.
constexpr std::size_t kCommandsTriedInTurn = 6;

std::vector<script::Command> solution_of(const LabProgress& course) {
  const Part& part = course.parts()[course.part()];
  const auto commands = commands_of(course.whole_script());
  std::vector<script::Command> out;
  for (std::size_t at = part.lines.turn; at < part.lines.end; ++at) {
    const script::CommandBody body = script::without_quietly(commands[at]->body);
    const bool is_text =
        holds_alternative<script::Say>(body) || holds_alternative<script::Ask>(body);
    if (!is_text && !is_declaration(body) && !script::has_trait(body, script::Trait::StatesGoal) &&
        !is_command(body, {"reveal"}))
      out.push_back(*commands[at]);
  }
  return out;
}

bool is_solved_within_limits(LabProgress& course) {
  return std::ranges::all_of(course.checklist(), &GoalCondition::holds);
}

bool reaches_goal(LabProgress course, std::span<const script::Command> lines) {
  course.session().interpreter().breakpoint_set() = {};
  std::size_t callbacks = 0;
  const auto goes_on = [&] { return ++callbacks <= kMaxSolutionCallbacks; };
  return std::ranges::any_of(lines, [&](const script::Command& line) {
    play_again(course, {line}, goes_on);
    return is_solved_within_limits(course);
  });
}

bool works_from(LabProgress course, std::size_t position,
                std::span<const script::Command> solution) {
  if (!course.session().interpreter().go_to(position)) return false;
  if (is_solved_within_limits(course)) return true;
  for (; !solution.empty(); solution = solution.subspan(1)) {
    if (reaches_goal(course, solution)) return true;
  }
  return false;
}

}  // namespace

std::string DeadEnd::sentence() const {
  return "The hinted solution no longer works from here. " +
         (way_back ? text("It does from step {}.", *way_back) : "Restart this part.");
}

std::string DeadEnd::command() const {
  return way_back ? text("jump {}", *way_back) : "again";
}

std::optional<DeadEnd> find_dead_end(LabProgress& course) {
  const script::Interpreter& run = course.session().interpreter();
  const std::vector<script::Command> solution = solution_of(course);
  // A copy of the run shares its external nodes, which playing would advance.
  if (solution.empty() || course.parts()[course.part()].task.goals().empty() ||
      !run.world().config().program.empty())
    return std::nullopt;
  if (works_from(course, run.timeline().position(), solution)) return std::nullopt;
  const auto lines = lines_since(run, course.setup().position(), TaskRule::TypedLines);
  DeadEnd out;
  for (std::size_t first = 0, end = lines.size(); first < end;) {
    const std::size_t tried =
        lines.size() - end < kCommandsTriedInTurn ? end - 1 : (first + end) / 2;
    if (works_from(course, lines[tried].at, solution)) {
      out.way_back = lines[tried].at;
      first = tried + 1;
    } else {
      end = tried;
    }
  }
  return out;
}

}  // namespace orrery::course
