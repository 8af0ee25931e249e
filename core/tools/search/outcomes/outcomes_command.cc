#include "search/outcomes/outcomes_command.h"

#include "base/json.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/scenario/scenario_command.h"
#include "search/outcomes/find_report.h"
#include "search/outcomes/map_report.h"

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
  OutcomeMap map(*std::move(baseline), with_usual_durations(*choices));
  // What was tried is printed even after Ctrl-C.
  std::size_t cells = 0;  // not known until the first has been tried
  std::size_t tried = 0;
  const ProgressCallback by_cells{
      [&](std::uint64_t, std::uint64_t) { return progress.lasts(tried, cells); }};
  while (map.steps() < kSearchBudget && map.advance(during, by_cells)) {
    cells = map.cells(during);
    tried = map.tried(during);
  }
  print_freely(outcome, arguments.is_on("--json") ? map_json(map, subject, during)
                                                  : map_text(map, subject, during));
  if (verdict_of(map, subject, during).status != ClosingVerdict::Status::Open) return {};
  return fail(Errc::Budget, map.cells(during) == 0
                                ? "the map is empty; choose other faults with --faults"
                                : "the map has no verdict");
}

Result<OutcomeQuery> query_in(const script::Arguments& arguments, std::size_t lines) {
  OutcomeQuery out{.goal = arguments.text("--find"),
                   .line = static_cast<std::size_t>(arguments.count("N", 1) - 1),
                   .uses_expects = arguments.is_on("--expected")};
  if (out.line >= lines)
    return fail(Errc::InvalidArgument, "expected the number of a line; `scenario` lists the lines");
  if (const std::uint64_t pick = arguments.count("--pick", 1); pick == 0 || pick > kMaxFinds)
    return fail(Errc::InvalidArgument, text("--pick: expected a number from 1 to {}", kMaxFinds));
  if (!arguments.has("--faults")) return out;
  const auto limits = parse_fault_choices(arguments.text("--faults"));
  if (!limits) return fail(limits.error());
  out.limits = *limits;
  return out;
}

std::string finds_json(const FoundOutcome& found, std::size_t pick) {
  Json finds = Json::array();
  for (const FoundOutcome::Choice& one : found.choices)
    finds.push_back(parse_json(find_json(one.find, {}, {})));
  return json_text({{"overview", found.overview}, {"picked", pick}, {"finds", finds}}) + "\n";
}

Result<void> add_find(scenario::EditableScenario& scenario, script::Interpreter& run,
                      const FoundOutcome& found, std::size_t pick) {
  if (pick > found.choices.size()) {
    return fail(Errc::OutOfRange, text("--pick {}: the search has only {}", pick,
                                       count_text(found.choices.size(), "find")));
  }
  const auto edited = scenario.edit(
      run, with_asides(found.choices[pick - 1].lines, scenario.lines()), run.progress_callback());
  return edited ? catch_up(scenario, run) : fail(edited.error());
}

Result<void> print_finds(scenario::EditableScenario& scenario, script::Interpreter& run,
                         const script::Arguments& arguments, const ProgressCallback& progress,
                         script::Outcome& outcome) {
  if (run.is_lab_run()) return fail(Errc::InvalidState, "the lines of a lab cannot be edited");
  const auto found = query_in(arguments, without_asides(scenario.lines()).size())
                         .and_then([&](const OutcomeQuery& query) {
                           return find_outcome(scenario, query, progress);
                         });
  if (!found) return fail(found.error());
  const auto pick = static_cast<std::size_t>(arguments.count("--pick", 1));
  const bool is_json = arguments.is_on("--json");
  if (is_json) print_freely(outcome, finds_json(*found, pick));
  if (const Find& best = found->choices.front().find; best.faults.empty()) {
    if (!is_json) print_freely(outcome, summary_of(best) + "\n");
    return {};
  }
  const auto added = add_find(scenario, run, *found, pick);
  if (is_json) return added;
  if (added) {
    print_freely(outcome, text("{}{}\n\n", listing(scenario, run),
                               summary_of(found->choices[pick - 1].find)));
  }
  // Even after Ctrl-C, which also stops the edit.
  print_freely(outcome, found->text);
  if (!added) return added;
  if (found->choices.size() > 1) {
    outcome.add(script::Piece::Kind::Note,
                text("the scenario now has find {}; to try another, type `scenario undo` and "
                     "search again with `--pick {}`\n",
                     pick, pick % found->choices.size() + 1));
  }
  return {};
}

}  // namespace

Result<FoundOutcome> find_outcome(const scenario::EditableScenario& scenario,
                                  const OutcomeQuery& query, const ProgressCallback& progress) {
  const scenario::UserLines lines = without_asides(scenario.lines());
  UserReport report{.uses_expects = query.uses_expects};
  if (!query.goal.empty() || !query.uses_expects) {
    auto goal = parse_goal(query.goal);
    if (!goal) return fail(goal.error());
    if (query.line > 0) goal->line = lines.at(query.line).text;
    report.goal = *std::move(goal);
  }
  const auto search =
      FaultSearch::plan(scenario.config(), lines, std::move(report), 2, query.limits, progress);
  if (!search) return fail(search.error());
  SearchRun run(*search, {}, progress);
  run.finish();
  if (const ClosingVerdict verdict = run.verdict(); run.finds().empty()) {
    return fail(verdict.status == ClosingVerdict::Status::Clear ? Errc::Expectation : Errc::Budget,
                text("{} {}", verdict.sentence, run.tried_text()));
  }
  FoundOutcome out{.choices = {}, .overview = overview_of(run), .text = finds_text(run)};
  for (const Find& one : run.finds())
    out.choices.push_back({one, search->baseline().lines_with(one.commands(), one.waits)});
  return out;
}

Result<void> run_outcomes_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments,
                                  const ProgressCallback& progress, script::Outcome& outcome) {
  if (!scenario.follow(run, run.progress_callback())) return run.stopped();
  if (!scenario.refusal().empty()) return fail(Errc::Unsupported, scenario.refusal());
  if (arguments.has("--find") || arguments.is_on("--expected"))
    return print_finds(scenario, run, arguments, progress, outcome);
  if (arguments.has("--pick"))
    return fail(Errc::InvalidArgument, "--pick chooses among the finds of --find or --expected");
  return print_map(scenario, arguments, progress, outcome);
}

}  // namespace orrery::outcomes
