#include "base/strings/markup.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"

namespace orrery {
namespace {

constexpr auto kEntities = std::to_array<std::pair<char, std::string_view>>(
    {{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {'"', "&quot;"}});

constexpr std::size_t kByteReference = std::string_view("&#xff;").size();

// Joins what `escape` makes of each character, or of each byte that is not text.
std::string escape_each(std::string_view bytes, std::string (*escape)(Rune, std::string_view)) {
  std::string out;
  while (!bytes.empty()) {
    const Rune rune = first_rune(bytes);
    const std::size_t size = std::max<std::size_t>(rune.length, 1);
    out += escape(rune, bytes.substr(0, size));
    bytes.remove_prefix(size);
  }
  return out;
}

std::string entity_or_itself(std::string_view character) {
  for (const auto& [plain, entity] : kEntities) {
    if (character.front() == plain) return std::string(entity);
  }
  return std::string(character);
}

std::string html_character(Rune rune, std::string_view character) {
  // Browsers replace these bytes when they read a page.
  if (rune.length == 0 || rune.code == 0) {
    return text("&#x{:02x};", static_cast<std::uint8_t>(character.front()));
  }
  return entity_or_itself(character);
}

std::string xml_character(Rune rune, std::string_view character) {
  const bool is_space = rune.code == '\t' || rune.code == '\n' || rune.code == '\r';
  const bool is_forbidden = rune.code < ' ' || rune.code == 0xfffe || rune.code == 0xffff;
  if (rune.length == 0 || (is_forbidden && !is_space)) return "\ufffd";
  return entity_or_itself(character);
}

std::string svg_character(Rune rune, std::string_view character) {
  if (rune.length != 0 && rune.code < ' ') return " ";
  return rune.code == '"' ? std::string(character) : xml_character(rune, character);
}

}  // namespace

std::string html_text(std::string_view bytes) {
  return escape_each(bytes, html_character);
}

std::string from_html_text(std::string_view html) {
  std::string out;
  while (!html.empty()) {
    std::size_t taken = 1;
    char letter = html.front();
    for (const auto& [plain, entity] : kEntities) {
      if (!html.starts_with(entity)) continue;
      taken = entity.size();
      letter = plain;
    }
    if (html.starts_with("&#x") && html.size() >= kByteReference &&
        html[kByteReference - 1] == ';') {
      const auto byte = whole_number<std::uint32_t>(html.substr(3, 2), 16);
      if (byte) taken = kByteReference;
      if (byte) letter = static_cast<char>(*byte);
    }
    out += letter;
    html.remove_prefix(taken);
  }
  return out;
}

std::string xml_text(std::string_view bytes) {
  return escape_each(bytes, xml_character);
}

std::string svg_text(std::string_view bytes) {
  return escape_each(bytes, svg_character);
}

}  // namespace orrery
