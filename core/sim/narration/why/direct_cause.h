// Because: what answers "Why?" about a sentence of the story, before the steps that led to it are listed.
//   used by: why.cc    uses: sentence_rule.h, finders.h, failure_reasons.h
//   ideas:   each row has its answer. Some kinds have better ones for some steps, in the same names: the first whose
//            finder is true speaks, as in the tables.
#pragma once

#include <span>
#include <string_view>

#include "sim/narration/sentence_rule.h"

namespace orrery::narration {

struct Because {
  std::string_view kind;  // of the row
  Finder when;
  std::string_view text;
};

std::span<const Because> better_answers();

struct Reason {
  std::string text;
  About about;  // of the sentence, and whom the reason names besides
};

// requires: spoken_of(scene) has it
Reason because(const StepScene& scene, const Spoken& said);

}  // namespace orrery::narration
