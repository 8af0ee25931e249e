// Finds the comments with three slashes, and writes the probes (base/probes/condition_probe.h) that they stand for.
// Such a comment is on the lines above a statement, and has one of three forms:
//
//   /// True if SENTENCE.         above `if (C)`, `while (C)`, `const bool name = C;` or `return C;`. SENTENCE says C.
//   /// Go on only if SENTENCE.   above an `if (C)` that leaves or refuses. SENTENCE says the opposite of C.
//   /// Bug #19179: SENTENCE.     above `if (has_bug(...) ...)`.
//
// If the statement calls by_rule(RULE, C), the sentence says that C, in either of the first two forms.
//
// A record has the numbers that C compares or passes to a function, and those that the comment names in backquotes.
// The latter are evaluated before C, and may also be in a further sentence, which the record leaves out.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "debugger/code_outline/outline.h"

namespace orrery::code_outline {

struct MarkedCondition {
  std::string sentence;
  std::string code;  // what the sentence says, without blanks
  unsigned first_line = 0;
  unsigned last_line = 0;
  // Whether the sentence is true when its `if` takes the branch. Nothing if it is not about all that an `if` tests.
  std::optional<bool> outcome_that_branches = {};
};

struct MarkProblem {
  unsigned line = 0;
  std::string what;
};

struct MarkedConditions {
  std::vector<MarkedCondition> conditions;
  std::vector<Insertion> probes;  // in the order of the text
  std::vector<MarkProblem> problems;
};

MarkedConditions marked_conditions_in(std::string_view text);

}  // namespace orrery::code_outline
