#include "tools/export/csv.h"

#include "base/text.h"

namespace orrery {

std::string csv_cell(std::string_view words) {
  constexpr std::string_view kFormula = "=+-@\t\r";
  const bool is_formula = !words.empty() && kFormula.find(words.front()) != std::string_view::npos;
  std::string out = is_formula ? "\"'" : "\"";
  for (const char c : words) out += c == '"' ? "\"\"" : std::string(1, c);
  return out + "\"";
}

std::string csv_line(const std::vector<std::string>& cells) {
  return joined(cells, ",") + "\r\n";
}

}  // namespace orrery
