// Why: the answer to "Why?" about a step of a run: one sentence, the steps that led to it, and "What if?".
//   used by: gui (Session, the page)    uses: causal_chain.h, direct_cause.h, sim's Timeline
//   for a window or a page, beside the story's sentence:
//     const Answer answer = why(timeline, position);   `position` is that of the step which the sentence is about
//     answer.text                    below the sentence, or in its place
//     answer.causes                  a list, the oldest first; a click on one does the line "jump <position>"; its
//                                    `about` says what to mark on the stage. The last one is the step itself.
//     answer.what_if                 a button each: `words` stand on it, a click does the line `line`. It plays the
//                                    same moment without that crash, cut or hold, on a branch; undo leads back.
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
  std::string words;  // "What if n3 hadn't crashed?"
  std::string line;   // "without 133"

  friend bool operator==(const WhatIf&, const WhatIf&) = default;
};

struct Answer {
  std::string text;
  std::vector<Cause> causes;
  std::vector<WhatIf> what_if;

  friend bool operator==(const Answer&, const Answer&) = default;
};

// requires: position <= the length of the timeline's branch
Answer why(const sim::Timeline& timeline, std::size_t position);

// Can there be the same run without such a step?
bool is_fault(const sim::Action& action);

// What happens behind a step, up to the timeline's cursor, if the step is left out: what people did besides happens at
// the same moments, as far as it is still possible. `before`: the world before the step
std::vector<sim::Action> without(const sim::Timeline& timeline, std::size_t step,
                                 sim::World before);

}  // namespace orrery::narration
