// Normalizes a command line pasted from a web page, word processor or PDF. Characters that look like spaces, quotes
// or a flag's dashes become their ASCII forms: “x” becomes "x", and —prefix becomes --prefix. Quoted text and
// values are left unchanged.
#pragma once

#include <string>
#include <string_view>

#include "script/language/text/source_location.h"

namespace orrery::script {

struct NormalizedLine {
  std::string text;
  std::string hidden;  // a word that still contains invisible characters, to warn of; empty = none
  bool has_new_flag = false;  // a word has become a flag
};

// Returns the line with its lookalike characters replaced, so that it means what it appears to say.
NormalizedLine as_it_looks(std::string_view line);
// Whether the line is a command only as it was typed, as when a value contains a Unicode space.
bool is_meant_literally(const SourceLine& typed, const NormalizedLine& looks);
// Applies both to a command and its block.
std::string as_meant(std::string_view command);
// Whether the line is a "----" divider whose hyphens a word processor has merged into dashes, as in "——".
bool has_joined_dashes(std::string_view line);

}  // namespace orrery::script
