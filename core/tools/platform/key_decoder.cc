#include "platform/key_decoder.h"

#include <algorithm>

#include "base/utf8.h"

namespace orrery::platform {
namespace {

// This and the following characters stand for the 256 bytes.
constexpr std::uint32_t kFirstByteCode = 0x10ff00;

bool is_unfinished(std::string_view bytes) {
  const auto head = static_cast<std::uint8_t>(bytes.front());
  const auto continues = [](char c) { return (static_cast<std::uint8_t>(c) & 0xc0U) == 0x80; };
  return head >= 0xc2 && bytes.size() < multibyte_length(head) &&
         std::ranges::all_of(bytes.substr(1), continues);
}

}  // namespace

std::optional<std::uint32_t> KeyDecoder::take() {
  if (pending_.empty() || is_unfinished(pending_)) return std::nullopt;
  Rune rune = first_rune(pending_);
  const bool is_meta_key = rune.code >= 0x80 && rune.code < 0xa0;  // libedit would execute it
  if (rune.length == 0 || is_meta_key || rune.code >= kFirstByteCode)
    rune = {.code = kFirstByteCode + static_cast<std::uint8_t>(pending_.front()), .length = 1};
  pending_.erase(0, rune.length);
  return rune.code;
}

std::string typed_bytes(std::string_view line) {
  std::string out;
  while (!line.empty()) {
    const Rune rune = first_rune(line);
    const std::size_t length = std::max<std::size_t>(rune.length, 1);
    if (rune.code >= kFirstByteCode) {
      out += static_cast<char>(rune.code - kFirstByteCode);
    } else {
      out += line.substr(0, length);
    }
    line.remove_prefix(length);
  }
  return out;
}

}  // namespace orrery::platform
