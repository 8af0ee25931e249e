// KeyDecoder turns a terminal's bytes into the characters that libedit edits, and loses none. libedit's own reader
// drops whatever is not valid in the locale, and the rest of such a line can be another command.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::platform {

class KeyDecoder {
 public:
  void add(char byte) { pending_ += byte; }
  // Returns nothing if more bytes are needed. A byte that is no part of a character becomes one for private use.
  std::optional<std::uint32_t> take();

 private:
  std::string pending_;
};

// Returns the bytes that were typed for an edited line.
std::string typed_bytes(std::string_view line);

}  // namespace orrery::platform
