// Gives each safety rule's source lines and its counterexample. Both are compiled in, so they need no files. The rules'
// names and descriptions are in compat/safety_rule_table.h.
// A counterexample is a script that switches its rule off and ends with an `expect` of the violation. Its numbered
// comments tell the story: one on a line of its own describes the commands below it, and one after a command describes
// that command and those up to the next comment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/safety_rule_set.h"
#include "compat/safety_rule_table.h"

namespace orrery::rule_catalog {

inline constexpr std::string_view kCounterexampleFolder =
    "core/debugger/script/rule_catalog/counterexamples";

struct RuleLocation {
  std::string_view file;  // from the root of the source tree
  unsigned line = 0;      // the line that names the rule
};

// Nearly every rule has exactly one.
std::vector<RuleLocation> source_lines_of(SafetyRule rule);

enum class RuleState : std::uint8_t { Off, On };

// With RuleState::On, the same commands run with the rule in force, and the script expects no violation at all. The
// story is left out then, because it does not come true.
std::string counterexample_of(SafetyRule rule, RuleState state = RuleState::Off);

struct StoryStep {
  std::string sentence;  // without its number
  // The lines of the script that it describes, counted from 1.
  std::size_t first_line = 0;
  std::size_t last_line = 0;
};

std::vector<StoryStep> story_of(SafetyRule rule);

// Returns the contents of docs/reference/safety-rules.md.
std::string rules_page();

}  // namespace orrery::rule_catalog
