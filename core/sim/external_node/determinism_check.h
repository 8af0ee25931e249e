// Checks that an external node is deterministic, by comparing its replies with those that it gave earlier to the same
// input.
#pragma once

#include <string>

namespace orrery::external_node {

// Describes the first effect that differs and its usual cause, or returns an empty string if the replies are
// equivalent. The order of sends to different members, and of an object's keys, is ignored.
std::string difference(const std::string& before, const std::string& now);

}  // namespace orrery::external_node
