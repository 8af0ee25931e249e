// What `orrery grade` is given instead of one student's records: a function, a member, or all of a class.
//   used by: grade.cc    uses: lab/code, lab/ladder, lab/marks    in: grade_code.cc, grade_class.cc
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
