// Pairs a line of text with its location, so that every error can start with "file:line:column: ". place_of() parses
// that prefix again, for a front end that underlines the error.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::script {

// A location in a text. Lines and columns count from 1, and column 0 means the whole line.
struct TextPlace {
  std::string file;  // a path, or "console"
  std::uint32_t line = 1;
  std::uint32_t column = 1;

  friend bool operator==(const TextPlace&, const TextPlace&) = default;
};

// "labs/01/scenario.crank:12:9"
std::string to_text(const TextPlace& place);

struct SourceLine {
  std::string file;
  std::uint32_t number = 1;
  std::string text;  // without its newline

  // The location of the character at this offset.
  TextPlace place(std::size_t offset) const;
  // A substring, padded with leading spaces so that errors report the original column.
  SourceLine part(std::size_t begin, std::size_t length = std::string::npos) const;
  bool is_blank() const { return text.find_first_not_of(" \t") == std::string::npos; }

  friend bool operator==(const SourceLine&, const SourceLine&) = default;
};

// Makes a line nested in another at this location, so that its errors report the real column.
SourceLine line_at(const TextPlace& place, std::string_view text);
// Splits a text into lines. A carriage return before a newline is dropped.
std::vector<SourceLine> lines_of(std::string_view file, std::string_view text);
std::vector<std::string> line_texts(std::string_view text);

std::unexpected<Error> fail_at(const TextPlace& place, std::string_view message,
                               Errc code = Errc::Syntax);

// The location at the start of the error's text, if there is one.
std::optional<TextPlace> place_of(const Error& error);

}  // namespace orrery::script
