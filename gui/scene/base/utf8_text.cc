#include "gui/scene/base/utf8_text.h"

#include <algorithm>

#include "base/strings/split.h"

namespace orrery::scene {
namespace {

bool begins_letter(char byte) {
  return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U;
}

// Lowercases A to Z and the Western European letters, whose second UTF-8 bytes have the same offset.
std::string in_small_letters(std::string_view words) {
  std::string out(words);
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

std::size_t letters(std::string_view words) {
  return static_cast<std::size_t>(std::ranges::count_if(words, begins_letter));
}

std::string_view first_letters(std::string_view words, std::size_t count) {
  std::size_t at = 0;
  for (; at < words.size(); ++at) {
    if (begins_letter(words[at]) && count-- == 0) break;
  }
  return words.substr(0, at);
}

std::string cut_words(std::string_view words, std::size_t most) {
  if (letters(words) <= most) return std::string(words);
  return std::string(first_letters(words, most - 1)) + "\u2026";
}

std::string_view until(std::string_view words, std::string_view sign) {
  return words.substr(0, words.find(sign));
}

std::string_view behind_last(std::string_view words, std::string_view sign) {
  const std::size_t at = words.rfind(sign);
  return at == std::string_view::npos ? words : words.substr(at + sign.size());
}

std::vector<std::string> single_words(std::string_view words) {
  const std::vector<std::string_view> all = words_in(words);
  return {all.begin(), all.end()};
}

bool holds(std::string_view words, std::string_view wanted) {
  return in_small_letters(words).find(in_small_letters(wanted)) != std::string::npos;
}

}  // namespace orrery::scene
