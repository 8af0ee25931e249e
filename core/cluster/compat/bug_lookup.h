// Finds the bugs that a user means by a word: a switch's name, an ID from the museum, or the number or URL of an etcd
// issue or of the pull request that fixed it. parse_bugs() of bug_switches.h is defined beside it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "compat/bug_switches.h"

namespace orrery::server {

// Accepts "19179", "#19179", "PR #19179", "etcd-io/etcd#19179" and the URL of an etcd issue or pull request.
std::optional<std::uint64_t> issue_number_in(std::string_view word);

// Returns at least one bug, in the museum's order. One issue can have several switches.
// Errors: NotFound, suggesting a name only if one is close.
Result<std::vector<const BugRow*>> find_bugs(std::string_view word);

}  // namespace orrery::server
