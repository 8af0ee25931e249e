// Produces the sentence that answers "Why?" about a step, above the list of its causes.
// Every row has a default answer. A more specific one replaces it if its finder matches; the first match wins.
#pragma once

#include <span>
#include <string_view>

#include "narration/sentence_template.h"

namespace orrery::narration {

struct CauseTemplate {
  std::string_view kind;  // the kind of the rows that it applies to
  Finder when;
  std::string_view text;
};

std::span<const CauseTemplate> better_answers();

struct DirectCause {
  std::string text;
  About about;  // what the sentence and the answer name
};

// requires: `matched` is one of spoken_of(scene)
DirectCause because(const StepScene& scene, const MatchedSentence& matched);

}  // namespace orrery::narration
