#include "platform/archive/name_encoding.h"

#include <cstdint>
#include <iconv.h>
#include <optional>
#include <utility>

#include "base/json_string.h"
#include "base/text.h"
#include "platform/system_calls.h"

namespace orrery::platform {

std::optional<std::string> transcoded(std::string bytes, const std::string& encoding,
                                      const char* target) {
  iconv_t converter = ::iconv_open(target, encoding.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    return std::nullopt;  // NOLINT: iconv's error
  std::string out(bytes.size() * 4, '\0');
  char* from = bytes.data();
  char* to = out.data();
  std::size_t unread = bytes.size();
  std::size_t bytes_left = out.size();
  ::iconv(converter, &from, &unread, &to, &bytes_left);
  ::iconv_close(converter);
  out.resize(out.size() - bytes_left);
  return unread == 0 ? std::optional(out) : std::nullopt;
}

bool is_utf8_name(const std::string& bytes) {
  return valid_utf8(bytes) == bytes;
}

ArchiveName decoded_name(const std::string& bytes, bool has_foreign_sibling) {
  const std::string encoding = variable("ORRERY_ARCHIVE_ENCODING");
  if (!encoding.empty() && (has_foreign_sibling || !is_utf8_name(bytes))) {
    if (auto converted = transcoded(bytes, encoding, "UTF-8"))
      return {.text = std::move(*converted)};
  }
  if (is_utf8_name(bytes)) return {.text = bytes};
  ArchiveName out{.is_escaped = true};
  for (const char c : bytes) {
    const auto byte = static_cast<std::uint8_t>(c);
    out.text += byte < 0x80 ? std::string(1, c) : text("%{:02X}", byte);
  }
  return out;
}

}  // namespace orrery::platform
