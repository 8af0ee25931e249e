// Parses a command's usage line into a grammar. The usage that `help` prints is the grammar itself:
//   step [phase | event | round] [N]                      lowercase words are literal; | separates choices
//   deliver LINK [TYPE] [#K]                              uppercase words are placeholders (placeholders.h)
//   crash PARTY [keep (all | none | torn N)] [at POINT]   adjacent optional parts may come in any order
//   heal PARTY...                                         one or more of the preceding element
//   invariant: every usage line in the command table parses (a test checks this).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::script {

enum class ElementKind : std::uint8_t { Word, Placeholder, Optional, Choice, Repeat };

struct UsageElement {
  ElementKind kind = ElementKind::Word;
  std::string text;  // for Word and Placeholder
  // The alternatives of an Optional or a Choice, or the single body of a Repeat.
  std::vector<std::vector<UsageElement>> branches;
};

using Pattern = std::vector<UsageElement>;

// requires: a well-formed usage line. A malformed one is a bug in the table, and check() throws.
Pattern parse_usage(std::string_view usage);

}  // namespace orrery::script
