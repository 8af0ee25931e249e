#include "why/markdown.h"

#include <algorithm>

#include "base/json_string.h"
#include "base/strings/excerpt.h"
#include "base/text.h"
#include "base/utf8.h"

namespace orrery::explain {

namespace {

// Control characters, and those that reverse the text after them. Joiners are ordinary in many languages.
bool acts_on_the_reader(std::uint32_t letter) {
  return letter < 0x20 || (letter >= 0x7f && letter < 0xa0) ||
         (letter >= 0x202a && letter <= 0x202e) || (letter >= 0x2066 && letter <= 0x2069);
}

// At the start of a line, these begin a list, a rule or a heading's underline. Returns the place of the backslash.
std::size_t block_marker_in(std::string_view line) {
  const std::size_t at = line.find_first_not_of("0123456789");
  if (at == std::string_view::npos) return at;
  if (at == 0) return std::string_view("-+=").contains(line[0]) ? 0 : std::string_view::npos;
  const bool ends_number =
      (line[at] == '.' || line[at] == ')') && (at + 1 == line.size() || line[at + 1] == ' ');
  return ends_number ? at : std::string_view::npos;
}

}  // namespace

std::string markdown_text(std::string_view plain) {
  constexpr std::string_view kMarkup = "\\`*_[]<>&|~#!@$";
  const std::string valid = valid_utf8(plain);
  std::string out;
  for (std::string_view rest = valid; !rest.empty();) {
    const auto rune = first_rune(rest);
    const std::string_view letter = rest.substr(0, std::max<std::size_t>(rune.length, 1));
    rest.remove_prefix(letter.size());
    if (std::string_view(" \t\r\n").contains(letter[0])) {
      // An indented line would be code.
      if (!out.empty()) out += ' ';
    } else if (acts_on_the_reader(rune.code)) {
      out += "\\" + with_escapes(letter);
    } else {
      out += text("{}{}", kMarkup.contains(letter[0]) ? "\\" : "", letter);
    }
  }
  if (const std::size_t at = block_marker_in(out); at != std::string::npos) out.insert(at, "\\");
  return out;
}

std::string fenced(std::string_view code) {
  std::string fence = "```";
  while (code.contains(fence)) fence += '`';
  return text("{}\n{}{}{}\n", fence, code, code.ends_with('\n') ? "" : "\n", fence);
}

}  // namespace orrery::explain
