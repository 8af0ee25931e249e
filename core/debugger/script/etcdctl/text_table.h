// Draws ASCII tables as `etcdctl -w table` does.
//   in: print_tables.cc
//   from: olekukonko/tablewriter with etcdctl's settings: centered uppercase headings, right-aligned cells
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::script {

using TableRow = std::vector<std::string>;

std::string table_text(const TableRow& headings, const std::vector<TableRow>& rows);
// Formats a size in decimal units, with one decimal place below ten: "20 kB".
std::string size_text(std::int64_t bytes);

}  // namespace orrery::script
