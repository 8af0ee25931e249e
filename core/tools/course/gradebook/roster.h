// Compares a class's submissions with its roster, because a download has no trace of a student who submitted nothing.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/submissions.h"

namespace orrery::course {

// Gives each submission the IDs of its student or else a doubt (roster_match.h), and adds an empty submission for each
// student who has none. The file is a table in CSV, or has one name, e-mail address or student number per line.
// `encoding` is one of iconv's; empty = UTF-8, or UTF-16 with a byte-order mark.
// Returns notes on what was assumed about the file. Errors: it cannot be read, is ambiguous, or names no student.
Result<std::vector<std::string>> add_roster(Download& download, const std::string& file,
                                            const std::string& encoding = {});

}  // namespace orrery::course
