// Turns a goal condition into an English sentence that tells the student what the task requires. Common comparisons
// have their own wording ("n3 is the leader"), and the rest are built from the names of their operands. `all` and `any`
// become "every member" or "some watch".
#pragma once

#include <string>

#include "script/language/expression/expression.h"

namespace orrery::course {

// Returns a sentence such as "every member has hello = world1".
std::string describe_goal(const script::Expression& condition);

}  // namespace orrery::course
