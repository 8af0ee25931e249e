#include "script/language/text/source_location.h"

#include <algorithm>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::script {

namespace {

// Reads the number that ends `text` after a colon, and cuts both off.
std::optional<std::uint32_t> take_number(std::string_view& text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto number = whole_number<std::uint32_t>(text.substr(colon + 1));
  text = text.substr(0, colon);
  return number;
}

}  // namespace

std::string to_text(const TextPlace& place) {
  return text("{}:{}:{}", place.file, place.line, place.column);
}

TextPlace SourceLine::place(std::size_t offset) const {
  return TextPlace{.file = file, .line = number, .column = static_cast<std::uint32_t>(offset + 1)};
}

SourceLine SourceLine::part(std::size_t begin, std::size_t length) const {
  return line_at(place(begin), std::string_view(text).substr(begin, length));
}

SourceLine line_at(const TextPlace& place, std::string_view text) {
  return {place.file, place.line, std::string(std::max(place.column, 1U) - 1, ' ').append(text)};
}

std::vector<std::string> line_texts(std::string_view text) {
  std::vector<std::string> out;
  for (const std::string_view line : lines_in(text)) {
    out.emplace_back(line.substr(0, line.size() - (line.ends_with('\r') ? 1 : 0)));
  }
  return out;
}

std::vector<SourceLine> lines_of(std::string_view file, std::string_view text) {
  std::vector<SourceLine> lines;
  std::uint32_t number = 0;
  for (std::string& line : line_texts(text)) {
    lines.push_back({.file = std::string(file), .number = ++number, .text = std::move(line)});
  }
  return lines;
}

std::unexpected<Error> fail_at(const TextPlace& place, std::string_view message, Errc code) {
  return fail(code, text("{}: {}", to_text(place), message));
}

std::optional<TextPlace> place_of(const Error& error) {
  const std::size_t end = error.detail.find(": ");
  if (end == std::string::npos) return std::nullopt;
  std::string_view where = std::string_view(error.detail).substr(0, end);
  const auto column = take_number(where);
  if (!column) return std::nullopt;
  const auto line = take_number(where);
  if (!line || where.empty()) return std::nullopt;
  return TextPlace{.file = std::string(where), .line = *line, .column = *column};
}

}  // namespace orrery::script
