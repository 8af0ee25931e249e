// A student copy of a lab has no answers, so its grade leaves the questions out. This counts what they are worth.
#pragma once

#include <cstddef>
#include <vector>

#include "course/lab_progress.h"
#include "course/lab_record.h"

namespace orrery::course {

struct WithheldPoints {
  std::size_t answered = 0;    // these await the teacher's grading
  std::size_t unanswered = 0;  // of questions that were skipped, or not reached yet
};

// One for each part. All are zero unless the lab is a student copy. Errors: the lab's script fails.
Result<std::vector<WithheldPoints>> withheld_points(const LabProgress& course,
                                                    const LabRecord& record);

}  // namespace orrery::course
