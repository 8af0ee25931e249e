// Splits a question in plain words into terms, and marks what its grammar says about each: whether it is denied, and
// whether it only tells the circumstances, as in "my watch misses events after a leader change".
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::explain {

struct TypedWord {
  std::string word;  // as it was typed
  std::string
      term;  // what search_terms() leaves of it, or the name_term(), or else the word in lower case
  bool is_common = false;  // such as "the" and "not"
  bool is_denied = false;
  bool is_circumstance = false;
};

// In the text's order. A field that is one of `names` stays whole.
std::vector<TypedWord> typed_words(std::string_view text,
                                   const std::vector<std::string>& names = {});

// The fields that may name a key, a member, a client, a watch or a lease. An English word does so only in quotes or
// after a word such as "key".
std::vector<std::string> possible_names(std::string_view text,
                                        bool (*is_english)(std::string_view));

// No English word has the same term.
std::string name_term(std::string_view name);

}  // namespace orrery::explain
