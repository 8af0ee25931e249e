// Declares the modes of `orrery grade` other than a single lab record: a function, a Raft node or a whole class.
//   in: grade_code.cc, grade_class.cc, grade_course.cc
#pragma once

#include "cli/commands.h"
#include "course/lab_catalog.h"

namespace orrery::cli {

// Grades a student's implementation of a core function.
// requires: one file
int grade_code(const GradeOptions& options, const course::Lab& lab);
// Grades a student's Raft node.
// requires: a program, or one folder with a `start` file
// `folder` holds the program, unless the options have its command.
int grade_program(const GradeOptions& options, const course::Lab& lab, const std::string& folder);
// Grades the named files, folders or program as one student's submission, and writes --gradescope and --junit.
int grade_whole_submission(const GradeOptions& options, const course::Lab& lab);
// Grades a class, and writes grade tables and feedback pages.
int grade_class(const GradeOptions& options, const course::Lab& lab);
// Resolves `all`, or labs and tracks separated by commas. Errors: NotFound or InvalidArgument.
Result<std::vector<course::Lab>> labs_named_by(std::string_view what);
// Grades a class in several labs, and writes one gradebook.
int grade_course(const GradeOptions& options, const std::vector<course::Lab>& labs);

}  // namespace orrery::cli
