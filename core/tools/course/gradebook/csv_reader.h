// Reads the rows of a CSV file as spreadsheets save it: with commas, semicolons, tabs or bars between the cells,
// perhaps below a line "sep=;".
//   from: RFC 4180
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::course {

struct CsvRow {
  std::size_t line = 0;                 // on which the row begins, from 1
  std::vector<std::string> cells = {};  // each on one line, with single spaces between its words

  // Empty beyond the last cell.
  std::string cell(std::size_t column) const { return column < cells.size() ? cells[column] : ""; }
};

// Leaves out empty rows, and the empty cells at the end of a row. Errors: Syntax, for a misplaced quote.
// requires: the lines of `content` end with line feeds
Result<std::vector<CsvRow>> read_csv(const std::string& file, std::string_view content);

}  // namespace orrery::course
