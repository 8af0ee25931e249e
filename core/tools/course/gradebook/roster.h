// Compares a class's submissions with its roster, because a download has no trace of a student who submitted nothing.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/submissions.h"

namespace orrery::course {

// Adds an empty submission for each student of the roster who has none, and a note to each submission of no such
// student. Only a student's own names and IDs are compared, and a doubtful submission is noted and left unmatched.
// The file is a table in CSV, or has one name, e-mail address or student number per line.
// Returns notes on what was assumed about the file. Errors: it cannot be read, is ambiguous, or names no student.
Result<std::vector<std::string>> add_roster(Download& download, const std::string& file);

}  // namespace orrery::course
