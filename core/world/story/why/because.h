// Because: what answers "Why?" about each sentence of the story, before the steps that led to it are listed.
//   used by: why.cc    in: because_*.cc, by where the sentence stands    uses: row.h, finders.h
//   ideas:   one answer for each row of the tables, in the same names: {m}, {term}. Where a kind has several, the
//            first whose finder is true speaks, as in the tables.
#pragma once

#include <span>
#include <string_view>

#include "story/row.h"

namespace orrery::story {

struct Because {
  std::string_view kind;  // of the row
  std::string_view text;
  Finder when = nullptr;  // null = always
};

std::span<const Because> because_of_outcomes();
std::span<const Because> because_of_acts();  // arrivals, too
std::span<const Because> because_of_work();
std::span<const Because> because_of_programs();

struct Reason {
  std::string text;
  About about;  // of the sentence, and whom the reason names besides
};

// requires: spoken_of(scene) has it
Reason because(const StepScene& scene, const Spoken& said);

}  // namespace orrery::story
