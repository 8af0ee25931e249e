// Explains why a task is not done, with the values that decided it. It records the terms that the condition reads,
// and reports a term read from one member for all members, so that the student sees which of them lag.
#pragma once

#include <string>
#include <vector>

#include "script/language/expression/expression.h"
#include "sim/world.h"

namespace orrery::course {

// "a and b and c" is three conditions.
std::vector<script::Expression> conditions_in(const script::Expression& goal);

// "Entries on disk: up to 5 at n1 and n3, up to 6 at n2."
std::string facts_behind(const script::Expression& condition, const sim::World& world);

}  // namespace orrery::course
