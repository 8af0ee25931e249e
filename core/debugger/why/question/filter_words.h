// Reduces text to the words by which questions are filtered. What a user types and what a question offers go through
// the same function, so two texts agree in a word if they have the same name or the same term for it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::explain {

struct QuestionWord {
  // As it was typed, in lower case. A number after "term", "entry" or "revision" keeps that word: "term 3".
  std::string name;
  // The same for all forms and synonyms of an English word, and empty for one such as "the".
  // Any other word has its name as its term.
  std::string term;
  bool is_aside = false;  // it follows a word such as "although" or "after"
};

// The term of "no", "never", "didn't", "failed to" and their like.
inline constexpr std::string_view kNotTerm = "not";

// In the text's order.
std::vector<QuestionWord> filter_words(std::string_view words);

// Whether the word is in the table of synonyms, as "gone" and "expired" are.
bool has_synonyms(std::string_view word);

}  // namespace orrery::explain
