// Defines the pattern of each kind of sentence, and parses sentences with it.
//   used by: judge.h, story_test.cc    file: sentences.txt, a line "kind | pattern" for each
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "narration/sentence_template.h"

namespace orrery::narration::testing {

struct Reading {
  std::string kind;
  std::string pattern;  // "{n} has {e} on disk."
  bool is_rare = false;
};

const std::vector<Reading>& readings();

using TextByName = std::map<std::string, std::string, std::less<>>;

// What stands at the pattern's places; none = the text reads otherwise.
std::optional<TextByName> read_as(std::string_view pattern, std::string_view text);

// Omits the sentences about external programs, which no script here uses.
std::vector<const SentenceTemplate*> all_rows();

}  // namespace orrery::narration::testing
