// Words a map of outcomes, for the console and for the panel.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "search/outcomes/closing_verdict.h"
#include "search/outcomes/outcome_map.h"

namespace orrery::outcomes {

// "OK after 3.1 s"
std::string band_label(const Band& band);
// For a narrow band. It never reads like the label of another verdict.
std::string short_band_label(const Band& band);

struct BandEdge {
  std::string label;
  std::string sentence;
  std::string source;  // "raft_lane.cc:41", or empty
  std::size_t position = 0;
};

struct BandStory {
  BandEdge begins;
  std::optional<BandEdge> ends;  // none if it reaches the end of the line's work
  Nanos lasts;
};

BandStory story_of(const Band& band, const Baseline& baseline, std::size_t during);

// Whether etcd allows these outcomes.
ClosingVerdict verdict_of(OutcomeMap& map, std::size_t subject, std::size_t during);
// "Tried 366 of 366 runs with one fault: crash for 2s, isolate for 3s."
std::string tried_text(OutcomeMap& map, std::size_t during);

std::string map_text(OutcomeMap& map, std::size_t subject, std::size_t during);
std::string map_json(OutcomeMap& map, std::size_t subject, std::size_t during);

}  // namespace orrery::outcomes
