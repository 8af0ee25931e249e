// Explains a step with one sentence and the steps that led to it. core/debugger/why tests causes by replay.
// The causes are listed oldest first and end with the step itself.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "narration/narration.h"
#include "trace/run_past.h"

namespace orrery::narration {

struct Cause {
  std::size_t position = 0;
  std::string text;
  About about;

  friend bool operator==(const Cause&, const Cause&) = default;
};

struct Answer {
  std::string text;
  std::vector<Cause> causes;

  bool names_fact = false;  // `text` begins with the fact behind an error or a failed compare

  friend bool operator==(const Answer&, const Answer&) = default;
};

// requires: position <= the length of the timeline's branch
Answer why(trace::RunPast& past, std::size_t position);
Answer why(const sim::Timeline& timeline, std::size_t position);

// Why a member panicked with this message, in one or two sentences; empty if the message is not a known one.
//   in: panic_explanations.cc
std::string_view panic_reason(std::string_view message);

}  // namespace orrery::narration
