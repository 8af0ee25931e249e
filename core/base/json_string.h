// Quotes and escapes text as a JSON string, for output whose exact bytes matter.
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
// Returns a JSON string, including the quotes.
// requires: valid UTF-8; pass arbitrary bytes through valid_utf8()
std::string json_string(std::string_view text, JsonEscapes escapes = JsonEscapes::Fewest);
std::string json_list(const std::vector<std::string>& strings,
                      JsonEscapes escapes = JsonEscapes::Fewest);
// Replaces each byte that is not valid UTF-8 with U+FFFD.
std::string valid_utf8(std::string_view bytes);

}  // namespace orrery
