// Shows an author the single faults that solve a task by themselves (`orrery lab check --faults`). They are those that
// "What could go wrong?" tries, and are graded as a student's attempt would be.
#pragma once

#include "course/authoring/check_lab.h"

namespace orrery::course {

// Adds a note for each task that has such a fault, unless the lab has mistakes.
void note_single_faults(const Lab& lab, LabReport& report);

}  // namespace orrery::course
