// CodeAccess says what a run may show of the member's code. A lab hides an exercise's solution, or which rule is off.
//   note: this prevents an accidental look. Orrery's source is in its installation.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "debugger/lines/line_trace.h"

namespace orrery::debugger {

struct CodeAccess {
  // The file that is shown in place of a solution, or null. Its address is never compared for order.
  std::shared_ptr<const SourceFile> exercise = {};
  bool hides_rules = false;

  friend bool operator==(const CodeAccess&, const CodeAccess&) = default;
};

// Leaves only the calls and the traced conditions. The lines that ran would show which condition the member ignores.
StepTrace without_lines(StepTrace trace);
LineTrace shown_trace(StepTrace step, const CodeAccess& access);

// The first line outside comments that has the function's name before a parenthesis; 0 if there is none.
unsigned line_defining(const SourceFile& file, std::string_view function);
// Whether the exercise's file stands for the function of the member that has this line.
bool replaces(const SourceFile& exercise, const SourceFile& core, unsigned line);
// The file's lines. The body of a function that `exercise` stands for is left empty. `exercise` may be null.
std::vector<std::string_view> lines_without_solution(const SourceFile& file,
                                                     const SourceFile* exercise);

}  // namespace orrery::debugger
