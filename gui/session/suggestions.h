// Suggests how a half-typed command can go on, for the prompt of both front ends.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "script/console/syntax/completion.h"

namespace orrery::gui {

struct Suggestion {
  std::string line;     // replaces what was typed
  std::string meaning;  // a few words; may be empty
};

struct Suggestions {
  std::vector<Suggestion> rows;
  // Without rows, what the user must think of themselves: "put KEY [VALUE]".
  std::string usage = {};
};

// `typed` is the line up to the caret.
Suggestions suggestions_for(std::string_view typed, const script::CompletionNames& names);

}  // namespace orrery::gui
