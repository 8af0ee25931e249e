// Writes the copy of a C++ file that has probes (base/probes/probe.h). No line moves, and `#line` names the original,
// so std::source_location and gdb show the checked-in file.
//
//   if (a > b) return a - b;
//
// becomes, with shortened names,
//
//   if (on) { condition(7); } if (a > b) { if (on) { taken(); statement(7); } return result<int>(on, a - b); }
//
// The copy does not compile if a statement begins with a macro that the outline took for a plain name.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "debugger/code_outline/outline.h"

namespace orrery::code_outline {

// `original` is the path by which the compiler would have opened the file, and `marks` are the probes of its marked
// conditions (marked_conditions.h). The parts are the three below, in their order.
std::string probed_copy(std::string_view original, std::string_view text, const Outline& outline,
                        const std::vector<Insertion>& marks = {});
std::string head_of_copy(std::string_view original, const Outline& outline,
                         const std::vector<Insertion>& marks);
// It has the same lines as `text`.
std::string body_of_copy(std::string_view text, const Outline& outline,
                         const std::vector<Insertion>& marks);
std::string tail_of_copy(const Outline& outline);

// One line for each function that could not be followed; empty if there is none.
std::string probe_notices(std::string_view path, const Outline& outline);

}  // namespace orrery::code_outline
