// WordedFact is a fact together with the words of its kind. Code that has many rare kinds, such as one for each of
// etcd's errors, keeps their words beside the code that finds their operands.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "narration/fact.h"

namespace orrery::narration {

struct WordedFact {
  std::string_view kind;   // a literal
  std::string_view words;  // a literal: a clause, as a pattern for fill_pattern()
  Operands operands = {};
};

// requires: the clause does not begin with a user's text, which must keep its case
inline std::string as_sentence(std::string clause) {
  // Members and clients keep their names: n1, c2.
  const bool is_word = clause.size() > 1 && clause[0] >= 'a' && clause[0] <= 'z' &&
                       (clause[1] < '0' || clause[1] > '9');
  if (is_word) clause[0] = static_cast<char>(clause[0] - 'a' + 'A');
  return clause.ends_with('.') || clause.ends_with('?') ? clause : clause + ".";
}

// In the present tense. `member` is the {n} of its words.
inline std::string sentence_about(std::uint32_t member, const WordedFact& fact) {
  return as_sentence(
      fill_pattern(fact.words, {.at = server::member_address(member), .operands = fact.operands}));
}

}  // namespace orrery::narration
