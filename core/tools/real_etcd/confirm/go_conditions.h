// Translates a condition of the expression language into Go, for an exported test (go_test.h).
#pragma once

#include <string>

#include "base/result.h"
#include "script/language/expression/expression.h"

namespace orrery::real_etcd {

// Errors: Unsupported, naming the first term that the test cannot evaluate.
Result<std::string> go_condition(const script::Expression& condition);

}  // namespace orrery::real_etcd
