#include "base/strings/excerpt.h"

#include <algorithm>

#include "base/text.h"
#include "base/utf8.h"

namespace orrery {
namespace {

std::string escaped_lines(std::string_view lines, bool is_script) {
  std::string out;
  bool is_in_quotes = false;
  char previous = ' ';
  while (!lines.empty()) {
    const std::string_view letter =
        lines.substr(0, std::max<std::size_t>(first_rune(lines).length, 1));
    lines.remove_prefix(letter.size());
    const char first = letter.front();
    if (first == '\n' || (first == '"' && previous != '\\'))
      is_in_quotes = first == '"' && !is_in_quotes;
    previous = previous == '\\' ? ' ' : first;
    if (first == '\n' || first == '\t' || (first >= ' ' && first <= '~')) {
      out += first;
      continue;
    }
    const std::string escape = quoted(letter);
    const bool needs_quotes = is_script && !is_in_quotes && escape[1] == '\\';
    out += needs_quotes ? escape : escape.substr(1, escape.size() - 2);
  }
  return out;
}

}  // namespace

std::string with_escapes(std::string_view lines) {
  return escaped_lines(lines, false);
}

std::string script_with_escapes(std::string_view lines) {
  return escaped_lines(lines, true);
}

std::string excerpt(std::string_view bytes) {
  std::size_t end = 0;
  // An unprintable byte takes several characters to show.
  for (std::size_t shown = 0; end < bytes.size();) {
    const std::size_t length = std::max<std::size_t>(first_rune(bytes.substr(end)).length, 1);
    const std::size_t wide = quoted(bytes.substr(end, length)).size() - 2;
    shown += wide == length ? 1 : wide;
    if (shown > kExcerpt) return quoted(bytes.substr(0, end)) + "...";
    end += length;
  }
  return quoted(bytes);
}

}  // namespace orrery
