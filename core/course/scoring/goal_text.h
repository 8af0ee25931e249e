// GoalText: a condition as a sentence: what a task asks for, to whoever hasn't done it yet.
//   used by: grade.cc, lab_progress.cc    uses: lang/expression
//   ideas:   each comparison has its own words where people have some ("n3 leads"); the rest is put together from the
//            names of what is compared. What is asked of all or any members or watches is told of "every member",
//            "some watch".
#pragma once

#include <string>

#include "script/language/expression/expression.h"

namespace orrery::lab {

// "every member has hello = world1"
std::string wish_of(const lang::Expression& condition);

}  // namespace orrery::lab
