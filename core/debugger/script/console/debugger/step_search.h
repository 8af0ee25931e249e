// Searches the current branch for a text: in steps, messages, faults, errors and the members' server logs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "sim/timeline.h"

namespace orrery::script {

class DebuggedRun;

struct SearchMatch {
  enum class Kind : std::uint8_t { Step, Message, Fault, Error, Log };
  std::size_t position = 0;  // after the step
  Nanos when;
  Kind kind = Kind::Step;
  std::string text;
};

std::string_view to_text(SearchMatch::Kind kind);

struct SearchResult {
  std::vector<SearchMatch> matches;  // the earliest ones, in order
  std::size_t total = 0;
};

// Ignores case, and also searches the steps after the cursor. A kind's name ("fault", "error") finds everything of
// that kind. If `progress` cancels the search, the result covers the steps searched so far.
SearchResult search_steps(const DebuggedRun& run, std::string_view query,
                          std::size_t max_matches = 200, const ProgressCallback& progress = {});

}  // namespace orrery::script
