// Finds the code that a stored breakpoint names, even if its file or function has been renamed since. What a user types
// is looked up by today's names alone (source_lookup.h).
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/result.h"
#include "debugger/source/source_file.h"

namespace orrery::debugger {

// Raise it with the first new row of a release.
inline constexpr std::uint32_t kLastModelWithFormerNames = 11;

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
std::span<const FormerName> former_names();

// As find_place(), but it also accepts the former names.
Result<SourcePlace> find_stored_place(std::string_view name);
// The case into which a function has moved, at its first statement. `file` is any end of the path that it had.
std::optional<SourcePlace> find_former_phase(std::string_view file, std::string_view function);

}  // namespace orrery::debugger
