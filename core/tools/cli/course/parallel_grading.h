// Grades each student in a separate process, one per CPU at a time. A submission that exhausts memory or never
// finishes is stopped and reported without affecting the others.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "course/gradebook/class_table.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::cli {

// Returns one row per owner, numbered from 0. Shows progress on a terminal.
std::vector<course::CohortRow> rows_apart(
    const std::vector<course::Owner>& owners,
    const std::function<course::CohortRow(std::size_t)>& row_of);

}  // namespace orrery::cli
