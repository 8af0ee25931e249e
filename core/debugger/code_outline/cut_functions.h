// Cuts functions out of a source file, so that the build can compile them as an object of their own, which the linker
// can replace with a student's (core/cmake/exercises.cmake). No line moves.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::code_outline {

// `source` is the file as it was written, and `copy` has the same lines, perhaps with probes.
struct CutRequest {
  std::string_view source;
  std::string_view copy;
  std::vector<std::string> functions;  // with their classes: "Log::maybe_append"
};

// The copy without these functions.
std::string without_functions(const CutRequest& request);
// The copy with these functions, and with those that no other file can call, since they may need them.
std::string with_only_functions(const CutRequest& request);
// Those that the file does not define.
std::vector<std::string> missing_functions(const CutRequest& request);

}  // namespace orrery::code_outline
