#include "analysis/outcomes/outcomes_command.h"

#include "analysis/outcomes/map_report.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/scenario/scenario_command.h"

namespace orrery::outcomes {
namespace {

void print_freely(script::Outcome& outcome, std::string lines) {
  outcome.add(script::Piece::Kind::Output, std::move(lines), script::Piece::Wording::Free);
}

Result<void> print_map(const scenario::EditableScenario& scenario,
                       const script::Arguments& arguments, const ProgressCallback& progress,
                       script::Outcome& outcome) {
  const auto choices = arguments.has("--faults") ? parse_fault_choices(arguments.text("--faults"))
                                                 : default_fault_choices();
  if (!choices) return fail(choices.error());
  const scenario::UserLines lines = without_asides(scenario.lines());
  const std::size_t last = request_near(lines, lines.size());
  if (last == 0)
    return fail(Errc::InvalidState, "the scenario has no request yet; send one, such as `put a 1`");
  const std::uint64_t subject = arguments.count("N", last + 1) - 1;
  const std::uint64_t during = arguments.count("--during", subject + 1) - 1;
  if (subject >= lines.size() || request_near(lines, subject) != subject || subject == 0) {
    return fail(
        Errc::InvalidArgument,
        text("expected the number of a request, such as {}; `scenario` lists the lines", last + 1));
  }
  if (during >= lines.size() || lines[during].begin == lines[during].end) {
    return fail(Errc::InvalidArgument,
                "--during: expected a line that takes steps; `scenario` lists the lines");
  }
  auto baseline = Baseline::play(scenario.config(), lines, {}, progress);
  if (!baseline) return fail(baseline.error());
  OutcomeMap map(*std::move(baseline), *choices);
  // What was tried is printed even after Ctrl-C.
  while (map.steps() < kSearchBudget && map.advance(during, progress)) {
  }
  print_freely(outcome, arguments.is_on("--json") ? map_json(map, subject, during)
                                                  : map_text(map, subject, during));
  return {};
}

Result<void> print_find(scenario::EditableScenario& scenario, script::Interpreter& run,
                        const script::Arguments& arguments, script::Outcome& outcome) {
  std::vector<FaultKind> kinds;
  if (arguments.has("--faults")) {
    const auto choices = parse_fault_choices(arguments.text("--faults"));
    if (!choices) return fail(choices.error());
    for (const FaultChoice& one : *choices) kinds.push_back(one.kind);
  }
  const std::uint64_t line = arguments.count("N", 1) - 1;
  if (line >= without_asides(scenario.lines()).size())
    return fail(Errc::InvalidArgument, "expected the number of a line; `scenario` lists the lines");
  const auto find =
      find_outcome(scenario, run, arguments.text("--find"), line, kinds, run.progress_callback());
  if (!find) return fail(find.error());
  if (auto done = catch_up(scenario, run); !done) return done;
  if (!find->faults.empty()) print_freely(outcome, listing(scenario, run));
  print_freely(outcome, summary_of(*find) + "\n");
  if (!find->window.empty()) print_freely(outcome, find->window + "\n");
  return {};
}

}  // namespace

std::string summary_of(const Find& find) {
  if (find.faults.empty()) return "This happens without another fault: " + find.evidence;
  return text("Found with `{}`. {}", joined(find.faults, "` and `"), find.evidence);
}

Result<Find> find_outcome(scenario::EditableScenario& scenario, script::Interpreter& run,
                          const std::string& written_goal, std::size_t line,
                          const std::vector<FaultKind>& kinds, const ProgressCallback& progress) {
  if (run.campaigns_alone()) return fail(Errc::InvalidState, "the lines of a lab cannot be edited");
  auto goal = parse_goal(written_goal);
  if (!goal) return fail(goal.error());
  const scenario::UserLines lines = without_asides(scenario.lines());
  if (line > 0) goal->line = lines.at(line).text;
  const auto search = FaultSearch::plan(scenario.config(), lines, *goal, 2, kinds, progress);
  if (!search) return fail(search.error());
  SearchTally tally;
  std::size_t job = 0;
  for (; job < search->job_count() && tally.steps < kSearchBudget; ++job) {
    const JobResult result = search->run_job(job, progress);
    tally += result.tally;
    if (result.is_stopped) break;
    if (!result.find) continue;
    if (result.find->faults.empty()) return *result.find;
    const auto remark =
        scenario.edit(run, with_asides(result.find->lines, scenario.lines()), progress);
    if (!remark) return fail(remark.error());
    return *result.find;
  }
  const bool is_whole = job == search->job_count();
  return fail(
      is_whole ? Errc::Expectation : Errc::Budget,
      text(
          "not found{}, which does not prove that it cannot happen. {}{}",
          is_whole ? "" : " before the search was stopped", search->tried_text(job, tally),
          goal->kind == Goal::Kind::Error
              ? text(
                    R"( {} was read as an error message; a condition looks like `not exists("k")`.)",
                    excerpt(goal->text))
              : ""));
}

Result<void> run_outcomes_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments, script::Outcome& outcome) {
  if (!scenario.follow(run, run.progress_callback())) return run.stopped();
  if (!scenario.refusal().empty()) return fail(Errc::Unsupported, scenario.refusal());
  return arguments.has("--find") ? print_find(scenario, run, arguments, outcome)
                                 : print_map(scenario, arguments, run.progress_callback(), outcome);
}

}  // namespace orrery::outcomes
