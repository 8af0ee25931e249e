// Tells students that a lab has code to write, whose points are not in the grade of their lab record.
#pragma once

#include <string>

#include "course/lab_catalog.h"

namespace orrery::cli {

// Says what the lab's programming task is and how it is graded. Empty if the lab has none.
std::string programming_task_note(const course::Lab& lab);

}  // namespace orrery::cli
