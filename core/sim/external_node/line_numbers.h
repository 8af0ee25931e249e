// Takes the source lines out of an external node's reply, so that an edit that only moves lines changes nothing.
#pragma once

#include <string>

namespace orrery::external_node {

// Removes `at` from `note` and `fail` effects, and the number from each FILE:LINE in their text. Messages and saved
// values stay as they are, and so does a reply that is not a list.
std::string without_line_numbers(const std::string& reply);

}  // namespace orrery::external_node
