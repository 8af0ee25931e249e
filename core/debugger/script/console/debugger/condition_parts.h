// Takes a condition apart for Why?: which comparisons decide it now, the values that they read, and the things behind
// those values.
#pragma once

#include <vector>

#include "script/console/show/world_terms.h"
#include "script/language/expression/expression.h"
#include "why/question/condition.h"
#include "why/question/indexed_run.h"

namespace orrery::script {

// Of `a and b`, if it is false, they are the parts of those that are false; of `all m: ...`, of the members that fail.
// requires: `terms` reads the run's current world
std::vector<explain::ConditionPart> deciding_parts(const Expression& condition,
                                                   const WorldTerms& terms,
                                                   const explain::IndexedRun& run);

}  // namespace orrery::script
