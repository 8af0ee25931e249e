// Reduces English text about etcd to search terms, so that "nodes diverged" and "the members differ" have the same
// ones. It drops common words, removes endings, and replaces synonyms with one word.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery {

// Splits at everything but ASCII letters and digits, and inside names such as "ReadIndex".
std::vector<std::string> lower_case_words(std::string_view text);

// In the text's order, with repetitions. "ReadIndex" gives the terms of "read" and "index".
std::vector<std::string> search_terms(std::string_view text);

}  // namespace orrery
