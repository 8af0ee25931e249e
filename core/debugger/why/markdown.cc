#include "why/markdown.h"

#include "base/json_string.h"
#include "base/text.h"

namespace orrery::explain {

std::string markdown_text(std::string_view plain) {
  constexpr std::string_view kMarkup = "\\`*_[]<>&|~#!@$";
  std::string out;
  for (const char letter : valid_utf8(plain)) {
    if (kMarkup.contains(letter)) out += '\\';
    out += letter == '\n' || letter == '\r' ? ' ' : letter;
  }
  return out;
}

std::string fenced(std::string_view code) {
  std::string fence = "```";
  while (code.contains(fence)) fence += '`';
  return text("{}\n{}{}{}\n", fence, code, code.ends_with('\n') ? "" : "\n", fence);
}

}  // namespace orrery::explain
