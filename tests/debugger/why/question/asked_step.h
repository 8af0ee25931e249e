// Asks Why? about one step, without the replays.
#pragma once

#include <cstddef>
#include <string>

#include "why/question/question.h"

namespace orrery::explain::testing {

inline UntestedAnswer why_step(const sim::Timeline& run, std::size_t step) {
  return question_about(run, StepTopic{step}).value().found;
}

// The opening, and the sentence of each fact on a line of its own.
inline std::string all_words(const UntestedAnswer& answer) {
  std::string out = answer.sentence;
  for (const WhyLink& one : answer.links) out += "\n" + one.sentence;
  return out;
}

}  // namespace orrery::explain::testing
