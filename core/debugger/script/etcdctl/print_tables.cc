#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "base/strings/wide_text.h"
#include "base/text.h"
#include "script/etcdctl/text_table.h"

namespace orrery::script {

namespace {

std::string upper(std::string word) {
  for (char& c : word) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return word;
}

std::string centred(const std::string& word, std::size_t width) {
  const std::size_t gap = width - terminal_columns(word);
  const std::size_t left = gap / 2;
  return std::string(left, ' ') + word + std::string(gap - left, ' ');
}

std::string right(const std::string& word, std::size_t width) {
  return std::string(width - terminal_columns(word), ' ') + word;
}

template <class Place>
std::string row_text(const TableRow& row, const std::vector<std::size_t>& widths, Place&& place) {
  std::string out = "|";
  for (std::size_t i = 0; i < widths.size(); ++i) {
    out += " " + place(i < row.size() ? row[i] : std::string(), widths[i]) + " |";
  }
  return out + "\n";
}

}  // namespace

std::string table_text(const TableRow& headings, const std::vector<TableRow>& rows) {
  std::vector<std::size_t> widths;
  for (std::size_t i = 0; i < headings.size(); ++i) {
    std::size_t width = terminal_columns(headings[i]);
    for (const TableRow& row : rows) {
      if (i < row.size()) width = std::max(width, terminal_columns(row[i]));
    }
    widths.push_back(width);
  }
  std::string rule = "+";
  for (const std::size_t width : widths) rule += std::string(width + 2, '-') + "+";
  rule += "\n";
  TableRow capitals;
  for (const std::string& heading : headings) capitals.push_back(upper(heading));
  std::string out = rule + row_text(capitals, widths, centred) + rule;
  for (const TableRow& row : rows) out += row_text(row, widths, right);
  return rows.empty() ? out : out + rule;
}

std::string size_text(std::int64_t bytes) {
  static constexpr std::array<std::string_view, 5> kSizeUnits{"B", "kB", "MB", "GB", "TB"};
  std::size_t unit = 0;
  std::int64_t tenths = 0;  // of the unit, rounded
  for (std::int64_t base = 1; bytes / base >= 1000 && unit + 1 < kSizeUnits.size(); ++unit) {
    base *= 1000;
    tenths = (bytes * 10 + base / 2) / base;
  }
  if (unit == 0) return text("{} B", bytes);
  if (tenths < 100) return text("{}.{} {}", tenths / 10, tenths % 10, kSizeUnits.at(unit));
  // Rounds half to even, as Go does.
  const bool up = tenths % 10 > 5 || (tenths % 10 == 5 && tenths / 10 % 2 == 1);
  return text("{} {}", tenths / 10 + (up ? 1 : 0), kSizeUnits.at(unit));
}

}  // namespace orrery::script
