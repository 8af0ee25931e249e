// Finds the line of a student's program that changed a variable, among the lines that ran for an event. A trace has
// only the values after the whole event, and the program may be in any language, so this goes by the text of the lines.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "script/console/show/program_tracer.h"

namespace orrery::script {

// The name without case and underscores, so that votedFor and voted_for are equal.
std::string folded_identifier(std::string_view name);

// The last line that assigns to a field of one of these names, or else to such a variable. Names match regardless of
// case and underscores, but exact ones come first. The result has no file if there is no such line.
ProgramPlace assignment_line(const EventTrace& trace, const std::vector<std::string_view>& names);
// The last line that names the effect, as in {"answer": ...} or do(answer=...).
ProgramPlace effect_line(const EventTrace& trace, std::string_view effect);

}  // namespace orrery::script
