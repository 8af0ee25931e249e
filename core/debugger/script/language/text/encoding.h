// Converts a user's text file to UTF-8. A file is UTF-16 if it begins with that byte-order mark, as Windows editors
// write it, and otherwise UTF-8. Invalid bytes are left unchanged, and callers can find them with foreign_byte().
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::script {

// Strips the byte-order mark and converts lone carriage returns to \n.
std::string utf8_text(std::string_view bytes);
// The offset of the first byte that is not valid UTF-8 text, if any.
std::optional<std::size_t> foreign_byte(std::string_view text);

}  // namespace orrery::script
