// Decides which student of a roster a submission belongs to. An ID outranks a name. If its IDs and its name point to
// different students, it belongs to nobody until the teacher names it in the roster's column "Submission".
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "course/gradebook/roster_table.h"

namespace orrery::course {

// What a submission says about its author.
struct Sender {
  Owner owner;
  std::string typed_id = {};  // the ID in its record
};

struct RosterMatch {
  // Positions in the roster: the students who get the points or, if there is a doubt, who might.
  std::vector<std::size_t> rows = {};
  int strength = 0;
  std::string doubt = {};  // why nobody gets the points; empty if there is none
};

// Returns one match for each sender. No student gets the points of two submissions.
std::vector<RosterMatch> match_to_roster(const std::vector<RosterEntry>& roster,
                                         const std::vector<Sender>& senders);

}  // namespace orrery::course
