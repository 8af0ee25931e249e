// Quotes and escapes text as a JSON string. All JSON output goes through this one function.
//   from: RFC 8259; Go encoding/json
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery {

enum class JsonEscapes : std::uint8_t {
  Fewest,  // quotes, backslashes, and control characters as \u000a
  Go,  // as encoding/json: \n, \r and \t by letter, also < > & and the separators U+2028 and U+2029
};
// A JSON string, quotes included. requires: UTF-8; for bytes that may be none, valid_utf8()
std::string json_string(std::string_view words, JsonEscapes escapes = JsonEscapes::Fewest);
std::string json_list(const std::vector<std::string>& words,
                      JsonEscapes escapes = JsonEscapes::Fewest);
// With U+FFFD in the place of each byte that is no UTF-8.
std::string valid_utf8(std::string_view bytes);

}  // namespace orrery
