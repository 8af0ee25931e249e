// Generates the museum page, which lists etcd's historical bugs and the scripts that reproduce them. The facts come
// from the bug table, and each script's first lines give a title and a "Look at: ..." hint. NAME-fixed.crank is the
// same scenario without the bug. Reported issues without a bug switch come from `reports`, and the fuzzer's measured
// time to find each bug comes from found.md.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::lab {

// `folder`: with the museum's scripts. Errors: a script without a title or without "Look at:".
Result<std::string> museum_page(const std::string& folder);

}  // namespace orrery::lab
