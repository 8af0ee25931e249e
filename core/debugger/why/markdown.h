// Puts users' text into a Markdown report.
#pragma once

#include <string>
#include <string_view>

namespace orrery::explain {

// One line in which nothing is markup. That includes the backquotes around a command, which a key could close.
std::string markdown_text(std::string_view plain);
// A block of code, with a fence that the code cannot close.
std::string fenced(std::string_view code);

}  // namespace orrery::explain
