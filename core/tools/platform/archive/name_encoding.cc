#include "platform/archive/name_encoding.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iconv.h>
#include <optional>
#include <string_view>
#include <utility>

#include "base/json_string.h"
#include "base/text.h"
#include "platform/system_calls.h"

namespace orrery::platform {
namespace {

// The code pages in which Windows writes zip names, by the start of the locale's name.
constexpr auto kCodePages = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"zh_TW", "BIG5"}, {"zh_HK", "BIG5"}, {"zh", "GBK"},   {"ja", "CP932"}, {"ko", "CP949"},
    {"ru", "CP866"},   {"uk", "CP866"},   {"be", "CP866"}, {"bg", "CP866"}, {"pl", "CP852"},
    {"cs", "CP852"},   {"sk", "CP852"},   {"hu", "CP852"}, {"el", "CP737"}, {"tr", "CP857"},
    {"he", "CP862"},   {"th", "CP874"},   {"pt", "CP850"}, {"es", "CP850"}, {"fr", "CP850"},
    {"de", "CP850"},   {"it", "CP850"},
});

bool is_utf8_name(const std::string& name) {
  return valid_utf8(name) == name;
}

bool is_ascii_byte(char c) {
  return static_cast<std::uint8_t>(c) < 0x80;
}

std::string code_page_of_locale() {
  std::string locale;
  for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    if (locale.empty()) locale = variable(name);
  }
  for (const auto& [language, code_page] : kCodePages) {
    if (locale.starts_with(language)) return std::string(code_page);
  }
  return {};
}

// Most Chinese characters are two bytes from 0xA1 on, which in code page 437 would mostly be box-drawing characters.
bool looks_like_gbk(const std::vector<std::string>& names) {
  const auto is_high = [](char c) { return static_cast<std::uint8_t>(c) >= 0xa1; };
  std::size_t in_pairs = 0;
  std::size_t others = 0;
  for (const std::string& name : names) {
    if (!transcoded(name, "GBK", "UTF-8")) return false;
    for (std::size_t i = 0; i < name.size(); ++i) {
      if (is_ascii_byte(name[i])) continue;
      ++(is_high(name[i]) && is_high(name[i + 1]) ? in_pairs : others);
      ++i;
    }
  }
  return in_pairs > 2 * others && in_pairs >= 2;
}

}  // namespace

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

NameEncoding::NameEncoding(const std::vector<std::string>& names) {
  std::vector<std::string> legacy = names;
  std::erase_if(legacy, is_utf8_name);
  if (legacy.empty()) return;
  encoding_ = variable("ORRERY_ARCHIVE_ENCODING");
  if (!encoding_.empty()) return;
  encoding_ = code_page_of_locale();
  const auto fits = [&](const std::string& name) {
    return transcoded(name, encoding_, "UTF-8").has_value();
  };
  if (!encoding_.empty() && std::ranges::all_of(legacy, fits)) return;
  // Code page 437 is the zip format's default.
  encoding_ = looks_like_gbk(legacy) ? "GBK" : "CP437";
}

std::string NameEncoding::to_utf8(const std::string& name) const {
  if (encoding_.empty()) return name;
  // Some GBK names happen to be valid UTF-8 too, but only as two-byte characters, which are never Chinese.
  const bool may_be_gbk = encoding_ == "GBK" && std::ranges::all_of(name, [](char c) {
                            return static_cast<std::uint8_t>(c) < 0xe0;
                          });
  const bool is_utf8 = is_utf8_name(name);
  if (is_utf8 && !may_be_gbk) return name;
  if (auto converted = transcoded(name, encoding_, "UTF-8")) return std::move(*converted);
  if (is_utf8) return name;
  std::string out;
  for (const char c : name) {
    out += is_ascii_byte(c) ? std::string(1, c) : text("%{:02X}", static_cast<std::uint8_t>(c));
  }
  return out;
}

}  // namespace orrery::platform
