// Writes a class's grades as a table for a spreadsheet or a browser. Each row is one submission, with the points per
// part, the reasons for lost points and the typed commands, followed by the same for each programming task. Student
// text is escaped, so it cannot become a formula or a script.
//   invariant: equal rows give equal files; the output contains no date or host information.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/grade.h"
#include "course/lab_record.h"

namespace orrery::course {

// One rule of a function or a Raft node.
struct CohortCheck {
  std::string name;
  std::size_t points = 0;
  std::size_t max_points = 0;
  std::string why = {};  // why it failed; empty if it passed
};

struct CohortPart {
  std::string function =
      {};  // such as "vote.cc", or a whole lab's name; empty for a part of the lab
  std::size_t points = 0;
  std::size_t max_points = 0;
  std::uint32_t tried = 0;
  std::uint32_t hints = 0;
  std::string lost = {};   // why points were lost, one reason per line; see as_reason()
  std::string typed = {};  // the student's commands, one per line
  std::vector<CohortCheck> checks = {};  // of code; empty if it never ran
  std::vector<Prediction> predictions = {};
};

struct CohortRow {
  std::string name;          // of the submission's file
  std::string student = {};  // the ID that selected the variant; empty = none
  std::string error = {};    // why it earned no points; empty = it was graded
  std::string notes = {};    // remarks for the teacher, such as ignored files, one per line
  std::vector<CohortPart> parts = {};
  std::string code = {};    // a fingerprint of the student's own code; empty = none
  std::size_t edition = 0;  // of the lab, as graded

  std::size_t points() const;
  std::size_t max_points() const;
};

CohortRow row_of(std::string name, const Grade& grade, const LabRecord& record);

// Formats one reason for CohortPart::lost. Its further lines, such as a traceback's, are indented.
std::string as_reason(std::string_view why);
// Splits CohortPart::lost into reasons, each with its further lines.
std::vector<std::string_view> reasons_in(std::string_view lost);

std::size_t max_parts(const std::vector<CohortRow>& rows);
std::string name_of_part(const std::vector<CohortRow>& rows, std::size_t at);
// The row's trouble and notes as one CSV cell.
std::string remarks_cell(const CohortRow& row);

// Serializes a row as one line for another process, and parses it back. An invalid line gives nothing.
std::string to_line(const CohortRow& row);
std::optional<CohortRow> row_in(std::string_view line);

// Starts with a byte-order mark, without which Excel does not read UTF-8.
std::string csv_of(const std::vector<CohortRow>& rows);
// `more` is HTML to append.
std::string html_of(const std::string& title, const std::vector<CohortRow>& rows,
                    const std::string& more = {});
// Formats the rows as plain text for a terminal.
std::string table_of(const std::vector<CohortRow>& rows);

}  // namespace orrery::course
