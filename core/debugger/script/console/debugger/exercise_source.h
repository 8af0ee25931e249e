// Shows an exercise's file in place of the core file that has its solution: the student's own file in a run with their
// function, and the starter code in its lab.
//   note: as with a hidden rule, this prevents an accidental look. Orrery's source is in its installation.
#pragma once

#include <string>
#include <string_view>

#include "debugger/source/source_lookup.h"
#include "debugger/source/student_file.h"

namespace orrery::script {

class Interpreter;

// What to show for a line of a core file or of the student's. In the exercise's file, a replaced line stands for the
// line with the same text, or else for its function. The place's file is null if there is no such file.
debugger::SourcePlace shown_place(const Interpreter& run, std::string_view path, unsigned line);
// As find_place(). The exercise's own file name refers to the lines that are shown.
Result<debugger::SourcePlace> find_shown_place(const Interpreter& run, std::string_view name);

// "n2 calls your on_vote_request, and the result is right.", followed by lines with its values.
std::string call_lines(const sim::StudentFunction& function, const sim::FunctionCall& call);

}  // namespace orrery::script
