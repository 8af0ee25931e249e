// Copies: pairs of a class whose records share more than chance allows, side by side, for a person to judge.
//   used by: cli (grade --class)    uses: class_table.h
//   ideas:   a right answer is everybody's; what only two have typed is theirs. Each line that two share counts by how
//            rare it is in the class, and a pair is told when so much in common would come by chance in one class of
//            many. The lab's own lines count nothing. A record names its student, too: whose file was handed on.
//   limits:  it proves nothing. Who changes each line, or has learnt by heart what another did, isn't seen; two who
//            have worked together are.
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
