// Splits an expression into tokens.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "script/language/text/scanner.h"

namespace orrery::script {

enum class TokenKind : std::uint8_t { End, Name, Number, Duration, Text, Link, Symbol, Bad };

struct Token {
  TokenKind kind = TokenKind::End;
  std::string text;        // unquoted for a Text token, otherwise verbatim
  std::size_t offset = 0;  // of its first character in the line
  std::size_t end = 0;     // the offset just past its last character
};

// Returns the token at or after the offset, treating a comment as the end. A Bad token holds the offending character,
// or the error message for an unclosed string.
Token next_token(const SourceLine& line, std::size_t offset);

}  // namespace orrery::script
