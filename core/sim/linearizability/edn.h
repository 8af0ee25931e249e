// Parses the subset of EDN (Clojure's data notation) and JSON that Jepsen histories use. It reads one form at a time,
// so a history of a million operations is never in memory as a tree. Tags are skipped, and numbers are kept as text.
//   from: github.com/edn-format/edn; RFC 8259
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::linearizability {

struct Edn {
  enum class Kind : std::uint8_t { Nil, Word, Text, Keyword, List, Set, Map };
  Kind kind = Kind::Nil;
  std::string text = {};        // Keyword: without its colon
  std::vector<Edn> items = {};  // Map: key, value, key, value

  // Looks up a map key, which may be a keyword or a string in any letter case. Returns null if it is absent.
  const Edn* find(std::string_view key) const;
  bool is_many() const { return kind == Kind::List || kind == Kind::Set || kind == Kind::Map; }
  bool is_pair() const { return kind == Kind::List && items.size() == 2; }

  friend bool operator==(const Edn&, const Edn&) = default;
};

class EdnReader {
 public:
  explicit EdnReader(std::string_view text) : text_(text) {}

  // Skips whitespace and comments, and returns the next character, or '\0' at the end.
  char peek();
  // Consumes that character, such as the bracket of a list whose elements the caller reads one by one.
  void take() { ++at_; }
  // Reports whether a list of events begins here: one that is empty, or starts with a map or a numbered list.
  bool begins_list_of_maps() const;
  // Reports whether an event such as [3 :invoke ...] begins here, which tells it from a log line.
  bool begins_numbered_list() const;
  // Reads one form. Errors: "column N: ...", on the line that line() returns.
  Result<Edn> read() { return read_one(0); }
  std::string_view rest_of_line();
  // Returns what rest_of_line() would, without consuming it.
  std::string_view peek_line() const { return text_.substr(at_, text_.find('\n', at_) - at_); }
  // Whether only blanks, and at least one, precede the next token on its line.
  bool is_indented() const;
  // Consumes the next `count` characters.
  void skip(std::size_t count) { at_ += count; }
  // Reports an unexpected end of input, at the position after the last token.
  std::unexpected<Error> ends_early(const std::string& expected);
  // The line of the next token, or of the last error.
  std::size_t line();

 private:
  std::unexpected<Error> syntax_error(const std::string& what);
  Result<std::vector<Edn>> read_until(char closing, int depth);
  Result<Edn> read_one(int depth);
  Result<Edn> read_marked(int depth);
  Result<Edn> read_text();
  Edn read_word();
  bool is_blank(char c) const;

  std::string_view text_;
  std::size_t at_ = 0;
  bool is_json_ = false;  // the current top-level map began with a string key
  std::size_t line_ = 1;  // the line number at the offset counted_
  std::size_t counted_ = 0;
};

// Formats a value canonically, with sets and maps sorted.
std::string to_text(const Edn& value);

}  // namespace orrery::linearizability
