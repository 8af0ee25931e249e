// Scanner splits a command line into words and tracks their columns. This file also quotes words for it.
//
// Words are separated by spaces. '...' and "..." may contain spaces, and "..." supports the escapes \n \t \r \\ \"
// and \xNN. A '#' starts a comment at the beginning of a line or between spaces, so "#2" is a word.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "script/language/text/source_location.h"

namespace orrery::script {

struct Word {
  std::string text;        // without its quotes
  std::size_t offset = 0;  // of its first character in the line
  std::size_t end = 0;     // the offset just past its last character
  bool quoted = false;     // some part of it was quoted
};

class Scanner {
 public:
  // requires: the line outlives the scanner
  explicit Scanner(const SourceLine& line, std::size_t offset = 0);

  const SourceLine& line() const { return line_; }

  // The offset of the next word, or of the end (of the line or its comment-free part).
  std::size_t offset() const { return offset_; }

  TextPlace place() const { return line_.place(offset_); }

  // Whether only whitespace or a comment remains.
  bool at_end() const { return offset_ >= end(); }

  // The raw text up to the next space, including quotes. Empty at the end of the line.
  std::string_view peek() const;
  // Like peek(), but worded for an error message: "abc", or "the end of the line".
  std::string found() const;
  // Consumes and returns the text that peek() returns.
  std::string_view skip();
  // Consumes the next word if it equals `word`.
  bool take(std::string_view word);
  // Consumes the next word and removes its quotes. An unclosed quote or a bad escape is an error.
  Result<Word> word();
  // Consumes the rest of the line verbatim, including '#'.
  std::string rest();
  // Moves to an offset and skips the spaces there.
  void jump(std::size_t offset);

 private:
  std::size_t end() const;

  const SourceLine& line_;
  std::size_t offset_{0};
};

// All words of a line, or the first error.
Result<std::vector<Word>> all_tokens(const SourceLine& line);
// Quotes a word if the scanner would not otherwise read it back as one word.
std::string word_text(std::string_view raw);

inline bool is_quote(char c) {
  return c == '"' || c == '\'';
}
// The offset of the closing `quote` at or after `from`, or the text's size if there is none.
std::size_t closing_quote(std::string_view text, std::size_t from, char quote);
// The first returns the offset after the closing quote (or the end of the text), and the second the quoted text.
// requires: there is a quote at `at`
std::size_t behind_quotes(std::string_view text, std::size_t at);
Result<std::string> quoted_part(const SourceLine& line, std::size_t at);

}  // namespace orrery::script
