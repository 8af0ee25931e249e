// Validates a lab before it is given to students (`orrery lab check`): the script plays, each task is solvable and
// takes some work, wrong answers lose points, and the per-student variants work too. There is no separate answer key.
// The script contains a reference solution and the simulation determines the answers, and both are graded as a
// student's would be.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_catalog.h"

namespace orrery::course {

struct LabReport {
  std::size_t parts = 0;
  std::size_t points = 0;             // total, all earned by the reference solutions
  std::size_t incorrect_answers = 0;  // wrong answers that were tried and lost points
  std::size_t attempts = 0;           // made up and graded, in all variants
  std::vector<std::string> mistakes;  // "labs/01-first-watch/scenario.crank:12:1: ..."
  std::vector<std::string> notes;     // suggestions for the author
};

// Checks the lab as it is written, and in the variants of this many students.
LabReport check_lab(const Lab& lab, std::size_t variants = 2);

}  // namespace orrery::course
