// Reads and compares the versions that members report, and those that a user gives as the target of a downgrade.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "server/simulator/lane.h"

namespace orrery::server {

// Returns {3, 6} for "3.6.4", and {0, 0} if the text is not a version.
std::pair<int, int> version_numbers(std::string_view version);
bool is_older(std::string_view a, std::string_view b);
// Returns "3.5.0" for "3.5", "3.5.21" or "3.5.0-rc.1", and nothing if the text is not a version.
std::optional<std::string> as_cluster_version(const Context& context, const std::string& version);

}  // namespace orrery::server
