#include "course/authoring/outcome_checks.h"

#include <algorithm>

#include "base/text.h"
#include "course/authoring/text_checks.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {

namespace {

bool is_expect_line(const std::string& line) {
  return line.starts_with("expect ");
}

Result<void> play_as_student(LabProgress& course, const std::string& line) {
  const auto command = script::parse_command_text("command", line);
  if (!command) return fail(command.error());
  if (const auto allowed = course.allows(*command); !allowed) return allowed;
  const script::Outcome outcome = is_command(command->body, {"again"})
                                      ? course.again()
                                      : course.session().execute(*command, line);
  return outcome.error ? fail(*outcome.error) : Result<void>();
}

}  // namespace

std::string unexpected_outcome(LabProgress course, const TestAttempt& attempt) {
  using enum TestAttempt::Kind;
  const bool is_solution = attempt.kind == Alternative;
  if (!is_solution && std::ranges::none_of(attempt.lines, is_expect_line)) return {};
  for (auto at = attempt.lines.begin(); at != attempt.lines.end(); ++at) {
    const std::string& line = *at;
    if (line.starts_with("answer ")) continue;
    const auto played = play_as_student(course, line);
    // A solution may begin with a failed try, which `again` takes back.
    const bool is_taken_back = std::find(at, attempt.lines.end(), "again") != attempt.lines.end();
    if (!played && ((is_solution && !is_taken_back) || is_expect_line(line)))
      return text("`{}` fails: {}", line, played.error().detail);
  }
  if (!is_solution) return {};
  for (const std::string& passage : course.closing_text()) {
    std::string untrue = untrue_in(passage, course.session().interpreter());
    if (!untrue.empty()) return untrue;
  }
  return {};
}

}  // namespace orrery::course
