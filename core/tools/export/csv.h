// CSV: tables for spreadsheets, in which words stay words.
//   used by: a class's points, tables of a run    uses: nothing
//   ideas:   a spreadsheet calculates what begins with = + - or @, in quotes too: an apostrophe in front stops it.
//   from: RFC 4180
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery {

// Always in quotes. For words that people typed or stored.
std::string csv_cell(std::string_view words);
// Cells with commas between, and the line's end.
std::string csv_line(const std::vector<std::string>& cells);

}  // namespace orrery
