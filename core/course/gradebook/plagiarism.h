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

struct SimilarSubmissions {
  std::size_t one = 0;  // of the rows
  std::size_t other = 0;
  std::vector<std::string> shared = {};  // rare shared lines, the rarest first
  bool is_same = false;                  // identical input, in a class too small for statistics
  std::string student = {};              // the student that both records name; empty = none
};

// `lab` is the lab's script and text, whose lines are ignored.
std::vector<SimilarSubmissions> alike_in(const std::vector<CohortRow>& rows,
                                         const std::string& lab);

// Formats the pairs for a terminal, and as an HTML fragment.
std::string words_of(const std::vector<SimilarSubmissions>& pairs,
                     const std::vector<CohortRow>& rows);
std::string html_of(const std::vector<SimilarSubmissions>& pairs,
                    const std::vector<CohortRow>& rows);

}  // namespace orrery::lab
