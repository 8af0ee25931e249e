// Generates the museum page, which lists etcd's historical bugs and the scripts that reproduce them. The facts come
// from the bug table, and each script's first lines give a title and a "Look at: ..." hint. NAME-fixed.crank is the
// same scenario without the bug. Reported issues without a bug switch come from `reports`, and the
// results on real etcd from confirmations.tsv.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::bug_catalog {

// `folder` holds the museum's scripts. Fails if a script has no title or no "Look at:" line.
Result<std::string> museum_page(const std::string& folder);

}  // namespace orrery::bug_catalog
