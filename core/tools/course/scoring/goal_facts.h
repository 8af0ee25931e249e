// Says in whole sentences what is true instead of a condition that does not hold. It reports the terms that the failing
// parts of the condition read. A term that was read from one member is reported for all, to show which of them differ.
//   invariant: every term of the expression language has a wording (tests/tools/course/goal_facts_test.cc).
#pragma once

#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "script/language/expression/expression.h"

namespace orrery::course {

// "The last log index is 5 on n1, and 6 on n2. n3 is not up." `violated` is what the term `violations` counts.
std::string facts_behind(const script::Expression& condition, const script::Interpreter& run,
                         const std::vector<std::string>& violated);

}  // namespace orrery::course
