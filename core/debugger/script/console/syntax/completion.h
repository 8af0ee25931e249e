// Implements tab completion, using the same command table and matcher as the parser.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::script {

// The candidates for completion that depend on the current session.
struct CompletionNames {
  std::vector<std::string> members;
  std::vector<std::string> clients;
  std::vector<std::string> watches;
  std::vector<std::string> branches;
  std::vector<std::string> marks;
  std::vector<std::string> invariants;
  std::vector<std::string> lanes;
  std::vector<std::string> timers;
  std::vector<std::string> points;    // crash points
  std::vector<std::string> aspects;   // the aspects that `show` accepts
  std::vector<std::string> types;     // the message types
  std::vector<std::string> versions;  // releases and presets
};

struct Completion {
  std::size_t begin = 0;           // where the word under the cursor begins
  std::vector<std::string> words;  // the possible words at the cursor, sorted
  std::string hint;                // "expected ...", for when nothing can be listed
};

// Completes the line up to the cursor.
Completion complete(std::string_view line, const CompletionNames& names);

}  // namespace orrery::script
