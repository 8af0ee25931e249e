// Generates docs/reference/museum.md, the gallery of etcd's historical bugs: a title and an issue number for each,
// grouped by symptom and linked to the bug's own page in docs/bugs.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::bug_catalog {

// `folder` holds the museum's scripts. Errors: those of read_confirmations().
Result<std::string> museum_page(const std::string& folder);

// Turns "#19188" or "PR #22377" into a Markdown link, and returns any other text as it is.
std::string issue_link(std::string_view issue);

}  // namespace orrery::bug_catalog
