#include "gui/scene/base/utf8_text.h"

#include <algorithm>

#include "base/strings/split.h"

namespace orrery::scene {
namespace {

bool begins_letter(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U;
}

// Lowercases A to Z and the Western European letters, whose second UTF-8 bytes have the same offset.
std::string in_small_letters(std::string_view text) {
  std::string out(text);
  unsigned before = 0;
  for (char& one : out) {
    const unsigned byte = static_cast<unsigned char>(one);
    const bool is_capital =
        before == 0xC3 ? byte <= 0x9E && byte != 0x97 : byte >= 'A' && byte <= 'Z';
    if (is_capital) one = static_cast<char>(byte + 'a' - 'A');
    before = byte;
  }
  return out;
}

}  // namespace

std::size_t letters(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, begins_letter));
}

std::string_view first_letters(std::string_view text, std::size_t count) {
  std::size_t at = 0;
  for (; at < text.size(); ++at) {
    if (begins_letter(text[at]) && count-- == 0) break;
  }
  return text.substr(0, at);
}

std::string truncate_text(std::string_view text, std::size_t max_characters) {
  if (letters(text) <= max_characters) return std::string(text);
  return std::string(first_letters(text, max_characters - 1)) + "\u2026";
}

std::string_view until(std::string_view text, std::string_view sign) {
  return text.substr(0, text.find(sign));
}

std::string_view behind_last(std::string_view text, std::string_view sign) {
  const std::size_t at = text.rfind(sign);
  return at == std::string_view::npos ? text : text.substr(at + sign.size());
}

std::vector<std::string> split_words(std::string_view text) {
  const std::vector<std::string_view> all = split_fields(text);
  return {all.begin(), all.end()};
}

bool holds(std::string_view text, std::string_view query) {
  return in_small_letters(text).contains(in_small_letters(query));
}

}  // namespace orrery::scene
