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

}  // namespace

std::string csv_cell(std::string_view text) {
  if (is_binary(text)) {
    const std::string literal = quoted(text);
    return csv_cell(std::string_view(literal).substr(1, literal.size() - 2));
  }
  constexpr std::string_view kFormula = "=+-@\t\r";
  const bool is_formula = !text.empty() && kFormula.find(text.front()) != std::string_view::npos;
  std::string out = is_formula ? "\"'" : "\"";
  for (const char c : text) out += c == '"' ? "\"\"" : std::string(1, c);
  return out + "\"";
}

std::string csv_line(const std::vector<std::string>& cells) {
  return joined(cells, ",") + "\r\n";
}

}  // namespace orrery::exporter
