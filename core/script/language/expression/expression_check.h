// Resolves the names in an expression and checks its types. Checking is top-down, because the expected type decides
// what a bare word means: "leader" is a role when compared with n1.role, and the leading member elsewhere. A variable
// of an enclosing all/any shadows both.
#pragma once

#include <optional>

#include "script/language/expression/expression.h"
#include "script/language/expression/expression_terms.h"

namespace orrery::lang {

// Rewrites the words of the expression to literals and variables; the line is for the places of errors.
Result<Type> check_expression(Expression& expression, const SourceLine& line,
                              std::optional<Type> wanted, Temporal temporal);

}  // namespace orrery::lang
