// Grades the trivial functions of a lab's C++ exercise: the starter code, and the starter code with a constant result.
// None may earn more than a quarter of the points.
#pragma once

#include "course/authoring/check_lab.h"
#include "course/lab_catalog.h"

namespace orrery::course {

// Compiles each function, which takes seconds. A computer that cannot do so gets a note that says what was not checked.
void check_exercises(const Lab& lab, LabReport& report);

}  // namespace orrery::course
