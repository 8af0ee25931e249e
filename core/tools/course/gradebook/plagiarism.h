// Finds groups of students whose records are more similar than chance would explain, for a teacher to review.
//
// Each shared line is weighted by its rarity in the class, and the lab's own lines are ignored. Two are similar if
// such an overlap would occur by chance in only one class of many. A record also names its student, which reveals a
// file that was passed on. Similar pairs are joined into groups, so that one much copied file is reported once.
//   note: this is not proof. It misses a student who rewrites every line or works from memory, and it flags two who
//            worked together.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "course/gradebook/class_table.h"

namespace orrery::course {

struct SimilarSubmissions {
  std::vector<std::size_t> members;   // at least two rows, in ascending order
  std::string what;                   // completes "Anna and Ben have ..."
  std::set<std::string> shared = {};  // rare lines that two of them share
};

// `lab` is the lab's script and text, whose lines are ignored.
std::vector<SimilarSubmissions> alike_in(const std::vector<CohortRow>& rows,
                                         const std::string& lab);

// Formats the groups for a terminal, and as an HTML fragment.
std::string describe_similarities(const std::vector<SimilarSubmissions>& groups,
                                  const std::vector<CohortRow>& rows);
std::string html_of(const std::vector<SimilarSubmissions>& groups,
                    const std::vector<CohortRow>& rows);

}  // namespace orrery::course
