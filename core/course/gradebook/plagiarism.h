// Finds pairs of students whose records are more similar than chance would explain, for a teacher to review.
//
// Each shared line is weighted by its rarity in the class, and the lab's own lines are ignored. A pair is reported if
// such an overlap would occur by chance in only one class of many. A record also names its student, which reveals a
// file that was passed on.
//   note: this is not proof. It misses a student who rewrites every line or works from memory, and it flags two who
//            worked together.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "course/gradebook/class_table.h"

namespace orrery::lab {

struct Alike {
  std::size_t one = 0;  // of the rows
  std::size_t other = 0;
  std::vector<std::string> shared = {};  // that few others have typed, the rarest first
  bool is_same = false;      // in a class too small to say what is rare: all that they have typed
  std::string student = {};  // both records say that they are this one's; empty = they don't
};

// `lab`: its script and its page, whose lines anybody may type.
std::vector<Alike> alike_in(const std::vector<CohortRow>& rows, const std::string& lab);

// For a terminal, and as a part of a page.
std::string words_of(const std::vector<Alike>& pairs, const std::vector<CohortRow>& rows);
std::string html_of(const std::vector<Alike>& pairs, const std::vector<CohortRow>& rows);

}  // namespace orrery::lab
