// LinePattern implements the subset of grep's regular expressions that etcd's documentation uses: literals, ".",
// [a-z], [^,], the repetitions * + ?, and the anchors ^ and $. It finds the leftmost longest match, in time
// proportional to the line length times the pattern length for any input.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery::script {

class LinePattern {
 public:
  // Returns nothing if the pattern uses an unsupported character: ( ) { } |
  static std::optional<LinePattern> parse(std::string_view text);

  // The offset and length of the first match at or after `from`.
  std::optional<std::pair<std::size_t, std::size_t>> find(std::string_view line,
                                                          std::size_t from = 0) const;

 private:
  struct Part {
    std::string characters;  // the matching set, or the excluded set for [^...]
    bool is_negated = false;
    bool may_be_none = false;
    bool may_repeat = false;

    bool fits(char c) const { return (characters.find(c) != std::string::npos) != is_negated; }
    // `ends[i]` says whether a match can end i bytes into `line`. Returns the same after this part.
    std::vector<bool> advance(const std::vector<bool>& ends, std::string_view line) const;
  };

  // Parses one character or class with its repetition sign, and advances past them.
  static std::optional<Part> parse_part(std::string_view text, std::size_t& at);
  std::optional<std::size_t> longest_at(std::string_view line, std::size_t at) const;

  std::vector<Part> parts_;
  bool from_begin_ = false;
  bool to_end_ = false;
};

}  // namespace orrery::script
