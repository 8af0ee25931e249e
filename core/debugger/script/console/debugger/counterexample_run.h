// Plays a safety rule's counterexample, so that the debugger can show it as a story and step through it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "script/rule_catalog/rule_catalog.h"

namespace orrery::script {

// How many seeds one `find-counterexample` tries.
inline constexpr std::uint64_t kSeedsPerSearch = 200;

struct StoryMoment {
  std::string sentence;      // what happens with the rule off
  std::size_t position = 0;  // the timeline position just after it happens
};

struct CounterexampleRun {
  sim::Timeline timeline;  // with the cursor at its end
  std::vector<StoryMoment> story;
  // A violation of the rule's own invariant if there is one, or else the first violation.
  std::optional<Finding> violation;
};

Result<CounterexampleRun> run_counterexample(SafetyRule rule, rule_catalog::RuleState state);

// Replaces the interpreter's run, but keeps its breakpoints on source lines, which mean the same in any run.
void adopt_keeping_line_breakpoints(Interpreter& on, sim::Timeline timeline);

}  // namespace orrery::script
