// Writes CSV that is safe to open in a spreadsheet. Spreadsheets evaluate a cell that starts with = + - or @, even
// when quoted, so such cells get a leading apostrophe. A cell with control characters or invalid UTF-8 is written
// with the escapes of a Go string, such as \x00, so that the file stays text.
//   from: RFC 4180
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::exporter {

// Returns a quoted cell, for text that users typed or stored.
std::string csv_cell(std::string_view text);
// The same for a key or value, which a reader must be able to restore. A backslash always begins an escape, and a
// leading apostrophe is always an added one.
std::string csv_data_cell(std::string_view bytes);
// Returns one CSV line, including its line ending.
std::string csv_line(const std::vector<std::string>& cells);

}  // namespace orrery::exporter
