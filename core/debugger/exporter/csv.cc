#include "exporter/csv.h"

#include "base/text.h"
#include "base/utf8.h"

namespace orrery::exporter {

namespace {

bool is_binary(std::string_view bytes) {
  while (!bytes.empty()) {
    const Rune rune = first_rune(bytes);
    const bool is_space = rune.code == '\t' || rune.code == '\n' || rune.code == '\r';
    const bool is_control = rune.code < 0x20 || (rune.code >= 0x7f && rune.code < 0xa0);
    if (rune.length == 0 || (is_control && !is_space)) return true;
    bytes.remove_prefix(rune.length);
  }
  return false;
}

std::string escaped_cell_text(std::string_view bytes) {
  const std::string literal = quoted(bytes);
  return literal.substr(1, literal.size() - 2);
}

// `marked` are the first characters before which it puts an apostrophe.
std::string quoted_cell(std::string_view text, std::string_view marked) {
  const bool is_marked = !text.empty() && marked.contains(text.front());
  std::string out = is_marked ? "\"'" : "\"";
  for (const char c : text) out += c == '"' ? "\"\"" : std::string(1, c);
  return out + "\"";
}

}  // namespace

std::string csv_cell(std::string_view text) {
  return quoted_cell(is_binary(text) ? escaped_cell_text(text) : std::string(text), "=+-@\t\r");
}

std::string csv_data_cell(std::string_view bytes) {
  const bool is_escaped = is_binary(bytes) || bytes.contains('\\');
  return quoted_cell(is_escaped ? escaped_cell_text(bytes) : std::string(bytes), "=+-@\t\r'");
}

std::string csv_line(const std::vector<std::string>& cells) {
  return joined(cells, ",") + "\r\n";
}

}  // namespace orrery::exporter
