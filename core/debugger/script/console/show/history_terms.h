// Evaluates the terms that ask what a member has done so far: `logged`, `fails_verify` and `verify_error`. A world does
// not remember that, so they need the timeline that led to it.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/console/show/world_terms.h"
#include "script/language/expression/expression.h"

namespace orrery::script {

// requires: is_of_history(name), with type-checked arguments
Result<Value> history_term(const sim::World& world, const RunSoFar& run, std::uint32_t member,
                           std::string_view name, const std::vector<Value>& arguments);

// Errors: NotFound, with a suggestion, if the expression asks for a log line or an assertion that no member can print.
// A caller that takes a condition without a value for false must check this first, or a typo would go unnoticed.
Result<void> check_messages_in(const Expression& expression, const sim::World& world);

}  // namespace orrery::script
