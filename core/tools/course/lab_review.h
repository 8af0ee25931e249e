// Extracts the review that ends a lab's text, so that front ends can show it when the last task is done.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::course {

// Returns everything from the heading "## Key terms" on as plain text, with one string per heading, paragraph or list
// item. The result is empty if the text has no such heading.
std::vector<std::string> review_in(std::string_view markdown);

}  // namespace orrery::course
