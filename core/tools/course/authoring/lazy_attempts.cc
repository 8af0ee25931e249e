#include "course/authoring/lazy_attempts.h"

#include <algorithm>
#include <set>

#include "base/text.h"
#include "course/authoring/mistake_checks.h"
#include "course/grade.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {

namespace {

std::vector<script::CommandBody> decisive_commands(const LabProgress& course) {
  const Part& part = course.parts()[course.part()];
  const auto all = commands_of(course.whole_script());
  std::vector<script::CommandBody> out;
  for (std::size_t i = part.lines.turn; i < part.lines.end; ++i) {
    script::CommandBody body = script::without_quietly(all[i]->body);
    if (!is_lab_directive(body) && !script::has_trait(body, script::Trait::Advances) &&
        !is_command(body, {"show", "print"}))
      out.push_back(std::move(body));
  }
  return out;
}

// The task names the keys and values, so the solution's requests without their flags take no thought.
std::set<std::string> lazy_lines(LabProgress& course,
                                 const std::vector<script::CommandBody>& solution) {
  std::set<std::string> out{"put lazy 1", "heal", "release", course.as_at_start("crash {leader}"),
                            course.as_at_start("partition {leader}")};
  for (const script::CommandBody& body : solution) {
    if (!is_command(body, {"put", "get", "del", "watch", "restart"})) continue;
    const auto& written = get<script::PlainCommand>(body);
    script::PlainCommand plain = written;
    for (const script::Capture& one : written.arguments.captures()) {
      if (one.name.starts_with("--") && one.name != "--user") plain.arguments.leave_out(one.name);
    }
    out.insert(script::to_text(plain));
  }
  return out;
}

// A partition deposes a leader as well as a crash does.
bool is_same_idea(const script::CommandBody& solution, const script::CommandBody& attempt) {
  const auto* a = get_if<script::PlainCommand>(&solution);
  const auto* b = get_if<script::PlainCommand>(&attempt);
  if (a == nullptr || b == nullptr) return false;
  return a->row == b->row ||
         (a->row->group == script::Group::Fault && b->row->group == a->row->group);
}

}  // namespace

Result<std::vector<std::string>> lazy_findings(TaskStarts& starts, std::size_t part) {
  std::vector<std::string> out;
  if (starts.lab().parts()[part].task.goals().empty()) return out;
  auto start = starts.of(part);
  if (!start) return fail(start.error());
  const std::vector<script::CommandBody> solution = decisive_commands(start->course);
  const auto wait = script::parse_command_text("", "run 20s");
  for (const std::string& line : lazy_lines(start->course, solution)) {
    const auto command = script::parse_command_text("", line);
    if (!command || !start->course.allows(*command)) continue;
    const auto at_once = grade_commands(starts, part, {*command});
    const auto later = grade_commands(starts, part, {*command, *wait});
    if (!at_once || !later) return fail(at_once ? later.error() : at_once.error());
    const std::size_t points = std::max(at_once->points, later->points);
    const bool is_solution = solution.size() == 1 &&
                             is_same_idea(solution.front(), command->body) &&
                             points == task_worth(start->course);
    if (is_solution || 4 * points <= later->max_points) continue;
    out.push_back(
        text("`{}` alone earns {} of {} points, which is more than a quarter; make each "
             "goal depend on the task's idea",
             line, points, later->max_points));
  }
  return out;
}

}  // namespace orrery::course
