#include "course/gradebook/csv_reader.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::course {

namespace {

std::size_t rows_with(std::string_view content, char separator) {
  std::size_t out = 0;
  bool is_quoted = false;
  bool is_counted = false;
  for (const char c : content) {
    if (c == '"') is_quoted = !is_quoted;
    if (is_quoted) continue;
    if (c == '\n') is_counted = false;
    if (c == separator && !std::exchange(is_counted, true)) ++out;
  }
  return out;
}

// The comma loses a tie, because the other separators leave "Smith, Anna" without quotes.
char likely_separator(std::string_view content) {
  return std::ranges::max({'\t', ';', '|', ','}, {}, [&](char c) { return rows_with(content, c); });
}

std::optional<std::string> take_quoted(std::string_view& rest) {
  std::string out;
  while (rest.starts_with('"')) {
    const std::size_t end = rest.find('"', 1);
    if (end == std::string_view::npos) return std::nullopt;
    out += rest.substr(1, end - 1);
    rest.remove_prefix(end + 1);
    if (rest.starts_with('"')) out += '"';
  }
  return out;
}

// Leaves `rest` at the separator or the line's end. Returns nothing if a quote is not closed.
std::optional<std::string> take_cell(std::string_view& rest, char separator) {
  while (rest.starts_with(' ')) rest.remove_prefix(1);
  if (rest.starts_with("=\"")) rest.remove_prefix(1);  // ="007" keeps a number's leading zeros
  auto cell = take_quoted(rest);
  const std::string_view plain = rest.substr(0, rest.find_first_of(std::string{separator, '\n'}));
  rest.remove_prefix(plain.size());
  // A quote that is left open ends at the one that begins a later cell, and would swallow the rows between them.
  if (!cell || (cell->contains('\n') && !trimmed(plain).empty())) return std::nullopt;
  *cell += plain;
  const std::vector<std::string_view> words = split_fields(*cell);
  return joined({words.begin(), words.end()}, " ");
}

}  // namespace

Result<std::vector<CsvRow>> read_csv(const std::string& file, std::string_view content) {
  char separator = likely_separator(content);
  if (const std::size_t at = content.find("sep="); at <= 1 && at + 4 < content.size()) {
    if (content[at + 4] != '\n') separator = content[at + 4];
    content.remove_prefix(std::min(content.find('\n'), content.size()));
  }
  std::vector<CsvRow> out;
  for (std::size_t line = 1; !content.empty();) {
    CsvRow row{.line = line};
    const std::string_view from = content;
    for (bool has_more = true; has_more;) {
      auto cell = take_cell(content, separator);
      if (!cell)
        return fail(Errc::Syntax, text("{}:{}: a cell lacks its closing quote", file, line));
      row.cells.push_back(*std::move(cell));
      has_more = content.starts_with(separator);
      content.remove_prefix(std::min<std::size_t>(1, content.size()));
    }
    line += lines_in(from.substr(0, from.size() - content.size())).size();
    while (!row.cells.empty() && row.cells.back().empty()) row.cells.pop_back();
    if (!row.cells.empty()) out.push_back(std::move(row));
  }
  return out;
}

}  // namespace orrery::course
