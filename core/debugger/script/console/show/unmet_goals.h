// Splits a goal into the conditions that it joins with `and`, so that each can be checked and reported by itself.
#pragma once

#include <vector>

#include "script/language/expression/expression.h"

namespace orrery::course {

// "a and b and c" is three conditions.
std::vector<script::Expression> conditions_in(const script::Expression& goal);

}  // namespace orrery::course
