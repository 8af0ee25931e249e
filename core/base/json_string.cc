#include "base/json_string.h"

#include <algorithm>

#include "base/text.h"
#include "base/utf8.h"

namespace orrery {

namespace {

// Returns Go's escape for the character, or an empty string if it needs none.
std::string go_escape(std::string_view character) {
  if (character == "\n") return "\\n";
  if (character == "\r") return "\\r";
  if (character == "\t") return "\\t";
  if (character == "<" || character == ">" || character == "&") {
    return text("\\u{:04x}", static_cast<unsigned>(character[0]));
  }
  if (character == "\xe2\x80\xa8") return "\\u2028";
  return character == "\xe2\x80\xa9" ? "\\u2029" : "";
}

std::string escape(std::string_view character, JsonEscapes escapes) {
  if (character == "\"" || character == "\\") return "\\" + std::string(character);
  const std::string by_go = escapes == JsonEscapes::Go ? go_escape(character) : std::string();
  if (!by_go.empty()) return by_go;
  const auto first = static_cast<std::uint8_t>(character[0]);
  return first < 0x20 ? text("\\u{:04x}", first) : std::string(character);
}

}  // namespace

std::string json_string(std::string_view text, JsonEscapes escapes) {
  std::string out = "\"";
  while (!text.empty()) {
    const std::size_t length = std::max<std::size_t>(first_rune(text).length, 1);
    out += escape(text.substr(0, length), escapes);
    text.remove_prefix(length);
  }
  return out + '"';
}

std::string json_list(const std::vector<std::string>& strings, JsonEscapes escapes) {
  std::string out;
  for (const std::string& word : strings)
    out += (out.empty() ? "" : ",") + json_string(word, escapes);
  return "[" + out + "]";
}

std::string valid_utf8(std::string_view bytes) {
  std::string out;
  while (!bytes.empty()) {
    const std::size_t length = first_rune(bytes).length;
    out += length == 0 ? "\xef\xbf\xbd" : bytes.substr(0, length);
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return out;
}

}  // namespace orrery
