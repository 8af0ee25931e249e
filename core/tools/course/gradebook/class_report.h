// Summarizes what a class got wrong in one lab: its first predictions, and where it lost points. These are the
// misconceptions to discuss.
#pragma once

#include <string>
#include <vector>

#include "course/gradebook/class_table.h"

namespace orrery::course {

// Returns an HTML fragment.
std::string class_report(const std::vector<CohortRow>& rows);

}  // namespace orrery::course
