#include "script/etcdctl/go_text.h"

#include <algorithm>
#include <cstdint>

#include "base/text.h"
#include "base/utf8.h"

namespace orrery::script {

// Escapes single bytes as quoted() does, and uses Go's table of printable characters beyond ASCII.
std::string go_quoted(std::string_view bytes) {
  std::string out = "\"";
  while (!bytes.empty()) {
    const Rune rune = first_rune(bytes);
    const std::string_view one = bytes.substr(0, std::max<std::size_t>(rune.length, 1));
    if (is_go_printable(rune.code) && one != "\"" && one != "\\") {
      out += one;
    } else if (rune.length > 1) {
      out += rune.code < 0x10000 ? text("\\u{:04x}", rune.code) : text("\\U{:08x}", rune.code);
    } else {
      const std::string escaped = quoted(one);
      out += escaped.substr(1, escaped.size() - 2);
    }
    bytes.remove_prefix(one.size());
  }
  return out + '"';
}

std::string hex_escaped(std::string_view bytes) {
  std::string out;
  for (const char c : bytes) out += text("\\x{:02x}", static_cast<std::uint8_t>(c));
  return out;
}

}  // namespace orrery::script
