// Defines the course: eight tracks, each with its labs in teaching order, and each lab's prerequisites. The start
// pages, `orrery lab`, the gradebook and the teacher's guide all show this map.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/lab_catalog.h"

namespace orrery::course {

struct TrackLab {
  Lab lab;
  std::string title;       // "Leader election", from the first line of lab.md
  std::vector<int> needs;  // the numbers of the labs to take first
};

struct Track {
  std::string_view name;  // as typed: "consensus"
  std::string_view title;
  std::vector<TrackLab> labs = {};
};

// Sorts the labs into tracks, leaving out empty ones. A teacher's own labs form a last track, "other".
std::vector<Track> course_map(const std::vector<Lab>& labs);
// The labs of all tracks, one track after the other. Every lab follows its prerequisites.
std::vector<Lab> in_teaching_order(const std::vector<Lab>& labs);
// The lab that follows this one in teaching order, if any.
std::optional<Lab> next_lab(const Lab& lab, const std::vector<Lab>& labs);
// The labs to take first, as in "labs 5 and 12". Empty if there are none.
std::string prerequisites_of(const TrackLab& lab);
// Whether the lab is part of the course, and not a teacher's own.
bool is_built_in(const Lab& lab);

}  // namespace orrery::course
