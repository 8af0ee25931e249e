// Reasons: why a task is not done, with the numbers that decided it.
//   used by: grade.cc    uses: lang/expression, console (WorldTerms)
//   ideas:   a condition is evaluated with somebody listening: whatever it has asked of one member is told of all of
//            them, so that a reader sees who is behind and who is not.
#pragma once

#include <string>
#include <vector>

#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::lab {

// "a and b and c" is three conditions.
std::vector<lang::Expression> conditions_in(const lang::Expression& goal);

// "Entries on disk: up to 5 at n1 and n3, up to 6 at n2."
std::string facts_behind(const lang::Expression& condition, const sim::World& world);

}  // namespace orrery::lab
