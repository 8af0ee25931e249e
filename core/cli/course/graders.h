// Declares the modes of `orrery grade` other than a single lab record: a function, a Raft node or a whole class.
//   in: grade_code.cc, grade_class.cc
#pragma once

#include "cli/commands.h"
#include "course/lab_catalog.h"

namespace orrery::cli {

// A function of the core that a student has written. requires: one file
int grade_code(const GradeOptions& options, const lab::Lab& lab);
// A member of the student's own. requires: a program, or one folder with a file `start`
int grade_program(const GradeOptions& options, const lab::Lab& lab);
// Its points as tables, and pages for the students.
int grade_class(const GradeOptions& options, const lab::Lab& lab);

}  // namespace orrery::cli
