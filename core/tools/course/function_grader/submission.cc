#include "course/function_grader/submission.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "course/function_grader/compiler.h"
#include "course/function_grader/unmodified_starter.h"
#include "course/function_grader/verdict.h"
#include "platform/files.h"
#include "platform/sandbox/sandbox.h"
#include "platform/temp_directory.h"
#include "session/source_text.h"

namespace orrery::course::function_grader {

namespace {

// A wrong function that returns must get its real reason, also from an unoptimized build on a busy machine. It can make
// a scenario run to its limit of steps and be shrunk, which costs many times what the core's own function needs.
platform::Limits limits_of(const GradedPoint& point) {
  const bool is_long = point.steps > 0 || point.has_long_story;
  return {.cpu_ms = is_long ? 30'000U : 10'000U, .idle_ms = 4'000};
}

// A function that timed out this many times is not run again.
constexpr int kMaxEndlessChecks = 2;

bool took_too_long(const platform::Ended& ended) {
  return ended.how == platform::ProcessEnd::OutOfTime || ended.how == platform::ProcessEnd::Waited;
}

// Explains which limit ended the checker before it gave a verdict.
std::string stopped_because(const platform::Ended& ended, const platform::Limits& limits) {
  switch (ended.how) {
    case platform::ProcessEnd::OutOfTime:
      return text("The function was stopped because it had not returned after {} s of CPU time.",
                  limits.cpu_ms / 1000);
    case platform::ProcessEnd::Waited:
      return "The function was stopped because it blocked indefinitely.";
    case platform::ProcessEnd::Talked:
      return text("The function was stopped because it printed more than {} KB.",
                  limits.printed / 1024);
    case platform::ProcessEnd::Overstepped:
      return text("The function was stopped because it tried to {}.", ended.report);
    case platform::ProcessEnd::Crashed:
      return text(
          "The function crashed (signal {}). Look for a bad index or pointer, or infinite "
          "recursion.",
          ended.status);
    case platform::ProcessEnd::Exited: break;
  }
  return "The function exited the process instead of returning.";
}

Verdict verdict_of(const platform::Ended& ended, const platform::Limits& limits) {
  if (ended.how == platform::ProcessEnd::Exited) {
    if (auto verdict = read_verdict(ended.report)) return *std::move(verdict);
  }
  return {.why = stopped_because(ended, limits)};
}

bool passes_more(std::string_view passes, const TrivialFunction& trivial) {
  return !std::ranges::equal(passes, trivial.passes,
                             [](char own, char other) { return own == '-' || other == '+'; });
}

// A function that does nothing violates few requirements, and the starter code of a bug fix violates only one.
void limit_trivial_function(const Task& task, CodeGrade& grade) {
  if (grade.points <= task.trivial_points()) return;
  const auto same = std::ranges::find_if(
      task.trivial, [&](const TrivialFunction& one) { return !passes_more(grade.passes, one); });
  if (same == task.trivial.end()) return;
  const std::string what = same->statement.empty()
                               ? std::string("the starter code")
                               : text("a function that only does `{}`", same->statement);
  grade.lost.push_back(
      {.rule = "It does more than a trivial function",
       .why =
           text("Every check that your function passes is also passed by {}. It earns at most {} "
                "until it passes a check that this one fails.",
                what, count_text(task.trivial_points(), "point")),
       .points = grade.points - task.trivial_points(),
       .says = "The function does better than a constant or the starter code"});
  grade.points = task.trivial_points();
}

}  // namespace

std::vector<const Task*> tasks_in(const std::string& lab_folder) {
  std::vector<const Task*> out;
  for (const std::string& name : platform::names_in(lab_folder + "/hand-out")) {
    if (!name.ends_with(".cc")) continue;
    const Task* task = find_task(std::string_view(name).substr(0, name.size() - 3));
    if (task != nullptr) out.push_back(task);
  }
  return out;
}

std::string given_file(const std::string& lab_folder, const Task& task) {
  return text("{}/hand-out/{}.cc", lab_folder, task.name);
}

Result<Executable> Executable::make(const Task& task, const std::string& file,
                                    const std::string& folder, const SubmissionOptions& options) {
  const auto source = read_source(file);
  return source ? make(task, file, *source, folder, options) : fail(source.error());
}

Result<Executable> Executable::make(const Task& task, const std::string& file,
                                    const std::string& source, const std::string& folder,
                                    const SubmissionOptions& options) {
  if (const auto confined = platform::check_confinement(); !confined) return fail(confined.error());
  const auto given = platform::read_file(options.given);
  const std::string code = source_text(source);
  const std::uint32_t edition = options.edition == 0 ? UINT32_MAX : options.edition;
  if (given && is_untouched(code, source_text(*given))) return Executable(task, "", edition);
  const std::string path = folder + "/judge";
  const auto done =
      compile({.file = file,
               .name = task.file(),
               .function = std::string(task.function),
               .build = options.build.empty() ? platform::build_folder() : options.build,
               .program = path,
               .is_sanitized = options.is_sanitized},
              code);
  if (!done) return fail(done.error());
  return Executable(task, path, edition);
}

CodeGrade Executable::grade() const {
  CodeGrade out;
  if (path_.empty()) {
    out.max_points = task_->points.size();
    out.lost.push_back({.rule = "It is as it was handed out",
                        .why = "The function has not been implemented yet.",
                        .says = "The starter code is unchanged"});
    return out;
  }
  platform::SandboxPaths rooms{.own = {}, .runnable = platform::system_folders()};
  rooms.runnable.push_back(path_);
  int endless = 0;
  out.passes.assign(task_->points.size(), '-');
  for (std::size_t i = 0; i < task_->points.size(); ++i) {
    const std::string rule(task_->points[i].rule);
    const std::string says(task_->points[i].says);
    ++out.max_points;
    if (endless == kMaxEndlessChecks) {
      out.lost.push_back(
          {.rule = rule,
           .why = "Not checked, because the function did not return in earlier checks.",
           .says = says});
      continue;
    }
    const platform::Limits limits = limits_of(task_->points[i]);
    const auto ended = platform::run_sandboxed(
        {path_, "try", std::string(task_->name), std::to_string(i), std::to_string(edition_)},
        limits, rooms);
    if (!ended) {
      out.lost.push_back({.rule = rule, .why = ended.error().detail, .says = says});
      continue;
    }
    if (took_too_long(*ended)) ++endless;
    if (out.printed.empty()) out.printed = ended->printed;
    Verdict verdict = verdict_of(*ended, limits);
    if (verdict.is_won()) {
      ++out.points;
      out.passes[i] = '+';
    } else {
      out.lost.push_back({.rule = rule,
                          .why = std::move(verdict.why),
                          .run = std::move(verdict.run),
                          .presses = verdict.presses,
                          .says = says,
                          .harm = std::move(verdict.harm),
                          .has_crashed = ended->how == platform::ProcessEnd::Crashed});
    }
  }
  if (edition_ >= task_->strict_edition) limit_trivial_function(*task_, out);
  return out;
}

Result<CodeGrade> grade_submission(const Task& task, const std::string& file,
                                   const SubmissionOptions& options) {
  const platform::TempDirectory scratch;
  const auto program = Executable::make(task, file, scratch.folder(), options);
  if (!program) return fail(program.error());
  return program->grade();
}

}  // namespace orrery::course::function_grader
