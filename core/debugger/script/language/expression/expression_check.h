// Resolves the names in an expression and checks its types. Checking is top-down, because the expected type decides
// what a bare word means: "leader" is a role when compared with n1.role, and the leading member elsewhere. A variable
// of an enclosing all/any shadows both.
#pragma once

#include <optional>

#include "script/language/expression/expression.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::script {

// Resolves bare words to literals and variables. `line` is used for error locations.
Result<Type> check_expression(Expression& expression, const SourceLine& line,
                              std::optional<Type> expected, Temporal temporal);

}  // namespace orrery::script
