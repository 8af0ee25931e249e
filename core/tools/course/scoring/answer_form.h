// Tells a malformed answer from a wrong one, so that a slip of the keyboard does not use up a question.
#pragma once

#include <string_view>

#include "base/result.h"
#include "script/console/syntax/command.h"

namespace orrery::course {

// Errors: InvalidArgument, if the answer is no choice, or not the kind of value that the question asks for.
Result<void> check_answer_form(const script::Ask& ask, std::string_view answer);

}  // namespace orrery::course
