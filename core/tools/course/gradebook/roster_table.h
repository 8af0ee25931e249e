// Finds the students among the rows of a roster, which may also hold a title, headings, totals and repeated rows.
// Every row that is neither a student nor the headings gets a note.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/csv_reader.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::course {

struct RosterEntry {
  CsvRow row;
  Owner owner = {};  // its platform is None unless the ID has the form of a platform's export
  std::vector<std::string> identifiers = {};  // e-mail addresses, logins and student numbers
  std::vector<std::string> names = {};        // the cells with the student's name, or a part of it
  std::string submission = {};                // the one that the teacher has given this student
};

struct RosterTable {
  std::vector<RosterEntry> students = {};
  std::vector<std::string> notes = {};  // "FILE:LINE: what was assumed"
};

// Errors: InvalidArgument, if it is unclear which cells hold the names.
Result<RosterTable> roster_table(const std::string& file, const std::vector<CsvRow>& rows);

}  // namespace orrery::course
