// LinePattern implements the subset of grep's regular expressions that etcd's documentation uses: literals, ".",
// [a-z], [^,], the repetitions * + ?, the anchors ^ and $, and alternatives without parentheses. It finds the leftmost
// longest match, without backtracking. A pattern that uses anything else is refused, never approximated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::script {

// Returns nothing for text that grep treats as binary: it has a zero byte or is not UTF-8.
std::optional<std::u32string> characters_of(std::string_view text);

class LinePattern {
 public:
  // In a basic expression + ? and | are operators only after a backslash, and in an extended one only without.
  enum class Syntax : std::uint8_t { Basic, Extended };

  // Errors: Syntax, with the unsupported part as the detail.
  static Result<LinePattern> parse(std::string_view text, Syntax syntax);

  // The offset and length of the first match at or after `from`. A search that is stopped (cancellation.h) finds none.
  std::optional<std::pair<std::size_t, std::size_t>> find(std::u32string_view line,
                                                          std::size_t from = 0) const;

 private:
  struct Part {
    std::u32string characters = {};  // the matching set, or the excluded set for [^...]
    bool is_negated = false;
    bool may_be_none = false;
    bool may_repeat = false;

    bool fits(char32_t c) const { return (characters.contains(c)) != is_negated; }
    // `ends[i]` says whether a match can end i characters into `line`. Returns the same after this part.
    std::vector<bool> advance(const std::vector<bool>& ends, std::u32string_view line) const;
  };

  struct Alternative {
    std::vector<Part> parts = {};
    bool from_begin = false;
    bool to_end = false;

    std::optional<std::size_t> longest_at(std::u32string_view line, std::size_t at) const;
  };

  // These extend the pattern, or return false if the element at the front of `rest` or the operator is not supported.
  bool take_element(std::u32string_view& rest, Syntax syntax);
  bool take_unescaped(char32_t c, std::u32string_view& rest, bool is_basic);
  bool take_operator(char32_t sign);

  std::vector<Alternative> alternatives_;  // never empty
};

}  // namespace orrery::script
