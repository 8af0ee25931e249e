// Carries out the console's `outcomes` command: it prints a line's map, or searches for explanations and adds one of
// them to the scenario.
#pragma once

#include <string>
#include <vector>

#include "script/scenario/scenario.h"
#include "search/outcomes/search_run.h"

namespace orrery::outcomes {

// `progress` hears how much of the map or the search is done.
Result<void> run_outcomes_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments,
                                  const ProgressCallback& progress, script::Outcome& outcome);

struct OutcomeQuery {
  std::string goal = {};  // as the user wrote it; may be empty if `uses_expects`
  std::size_t line = 0;   // an error must be that of the line with this index; 0 = any
  bool uses_expects = false;
  FaultLimits limits = {};
};

struct FoundOutcome {
  struct Choice {
    Find find;
    scenario::UserLines lines;  // the numbered ones, with its faults and waits
  };
  std::vector<Choice> choices;  // at least one
  std::string overview;
  std::string text;
};

// Errors: Expectation if the whole search has found nothing, and Budget if it ended without a verdict.
// requires: follow() has succeeded, and the scenario can be edited
Result<FoundOutcome> find_outcome(const scenario::EditableScenario& scenario,
                                  const OutcomeQuery& query, const ProgressCallback& progress);

}  // namespace orrery::outcomes
