// Encoding: the bytes of a text file that a person wrote, as UTF-8.
//   used by: script.cc, saved runs, cli (scripts of others)      uses: nothing
//   ideas:   editors on Windows say in a file's first bytes how they wrote it: a byte-order mark, of UTF-8 or of
//            UTF-16. Without a mark a text is UTF-8, or UTF-16 when every other byte of its beginning is zero. Bytes
//            that fit neither are left as they are: whoever needs letters looks for them with foreign_byte().
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::lang {

// Without its mark; lines end in \n, also where each ended in a carriage return alone.
std::string utf8_text(std::string_view bytes);
// The offset of the first byte that is no part of UTF-8 text; none = all is text.
std::optional<std::size_t> foreign_byte(std::string_view text);

}  // namespace orrery::lang
