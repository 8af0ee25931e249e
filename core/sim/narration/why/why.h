// Answers "Why?" about a step with one sentence, the steps that caused it and "What if?" alternatives.
// The causes are listed oldest first and end with the step itself; a front end jumps to one with "jump <position>".
// Each WhatIf is a button: `words` is its label, and the command `line` replays the run on a new branch without that
// fault.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/narration/narration.h"
#include "sim/timeline.h"

namespace orrery::narration {

struct Cause {
  std::size_t position = 0;
  std::string text;
  About about;

  friend bool operator==(const Cause&, const Cause&) = default;
};

struct WhatIf {
  std::string question;  // "What if n3 hadn't crashed?"
  std::string line;      // "without 133"

  friend bool operator==(const WhatIf&, const WhatIf&) = default;
};

struct Answer {
  std::string text;
  std::vector<Cause> causes;
  std::vector<WhatIf> what_if;
  bool names_fact = false;  // `text` begins with the fact behind an error or a failed compare

  friend bool operator==(const Answer&, const Answer&) = default;
};

// requires: position <= the length of the timeline's branch
Answer why(const sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::narration
