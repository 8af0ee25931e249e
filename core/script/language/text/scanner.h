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

namespace orrery::lang {

struct Word {
  std::string text;        // without its quotes
  std::size_t offset = 0;  // of its first character in the line
  std::size_t end = 0;     // behind its last
  bool quoted = false;     // any part of it stood in quotes
};

class Scanner {
 public:
  // requires: the line outlives the scanner
  explicit Scanner(const SourceLine& line, std::size_t offset = 0);

  const SourceLine& line() const { return line_; }

  // The offset of the next word, or of the end (of the line or its comment-free part).
  std::size_t offset() const { return offset_; }

  TextPlace place() const { return line_.place(offset_); }

  // Nothing but blanks or a comment is left.
  bool at_end() const { return offset_ >= end(); }

  // What stands next, up to a blank, quotes and all; empty at the end.
  std::string_view peek() const;
  // The same for an error: "abc", or the end of the line.
  std::string found() const;
  // Takes what peek() shows.
  std::string_view skip();
  // Takes it if it is this word.
  bool take(std::string_view word);
  // Takes the next word. An unclosed quote or a bad escape is an error.
  Result<Word> word();
  // Takes everything to the end of the line as it stands, '#' included.
  std::string rest();
  // Goes to an offset, and over the blanks there.
  void jump(std::size_t offset);

 private:
  std::size_t end() const;

  const SourceLine& line_;
  std::size_t offset_{0};
};

// All words of a line, or the first error.
Result<std::vector<Word>> all_words(const SourceLine& line);
// As the scanner reads it back; in quotes where it would not be read as one plain word.
std::string word_text(std::string_view raw);

inline bool is_quote(char c) {
  return c == '"' || c == '\'';
}
// The first quote from this offset on that closes what such a one has opened; the text's size = none does.
std::size_t closing_quote(std::string_view text, std::size_t from, char quote);
// Of both, requires: a quote stands at `at`. Behind the closing one, or the end of the text; and what stands between.
std::size_t behind_quotes(std::string_view text, std::size_t at);
Result<std::string> quoted_part(const SourceLine& line, std::size_t at);

}  // namespace orrery::lang
