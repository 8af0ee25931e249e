// CheckLab: whether a lab can be given to students: it plays, each task can be done and is worth doing, wrong answers
//           lose
// points, and others' worlds work as well.
//   used by: cli (lab check), tests/course    uses: lab_progress.h, grade.h, record.h
//   ideas:   nobody writes a key: the script shows one way, and the world knows the answers. Both are graded as if a
//            student had given them.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/lab_catalog.h"

namespace orrery::lab {

struct LabReport {
  std::size_t parts = 0;
  std::size_t points = 0;             // of all parts, and each of them reached by the lab's own way
  std::size_t wrong = 0;              // wrong answers that were tried and lost points
  std::vector<std::string> mistakes;  // "labs/01-first-watch/scenario.crank:12:1: ..."
  std::vector<std::string> notes;     // what a good lab has otherwise
};

LabReport check_lab(const Lab& lab);

}  // namespace orrery::lab
