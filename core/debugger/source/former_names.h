// Maps the names that files and functions of the member had in earlier releases to today's, so that `break` and
// `source` in old scripts keep working.
#pragma once

#include <span>
#include <string_view>

namespace orrery::debugger {

struct FormerName {
  std::string_view was;  // a function's name, or the end of a file's path
  std::string_view is;
};

// A function that has become a case of its goroutine's main function.
struct FormerPhase {
  std::string_view file;  // the name of the file that it was in
  std::string_view was;
  std::string_view function;
  std::string_view phase;  // the enumerator
};

// The lines from `first_line` on of a file that is gone, up to the file's next row.
struct FormerLines {
  std::string_view path;
  unsigned first_line = 0;
  std::string_view function;       // that has their code now
  std::string_view sentence = {};  // of the traced condition that they were, if any
};

std::span<const FormerPhase> former_phases();
std::span<const FormerLines> former_lines();
// Null if no file that is gone had this name, which may be any end of its path.
const FormerLines* find_former_lines(std::string_view file, unsigned line);
std::span<const FormerName> former_names();
// Returns the name itself if it is not a former one.
std::string_view current_name(std::string_view name);

}  // namespace orrery::debugger
