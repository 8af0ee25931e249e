// Apart: each student graded in a process of its own, as many at a time as there are processors.
//   used by: grade_class.cc    uses: host (worker_pool.h), lab/marks
//   ideas:   one that takes all memory or never ends is stopped and told so, and the others are done all the same.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "course/gradebook/class_table.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::cli {

// A row for each owner, who are numbered from 0. A terminal shows how many are done.
std::vector<lab::CohortRow> rows_apart(const std::vector<lab::Owner>& owners,
                                       const std::function<lab::CohortRow(std::size_t)>& row_of);

}  // namespace orrery::cli
