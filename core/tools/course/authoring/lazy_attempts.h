// Tries the laziest attempts at a task: one plain request or one obvious fault, and then waiting. They find a goal that
// pays for a step which takes no understanding.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/task_starts.h"

namespace orrery::course {

// One sentence for each such attempt that earns more than a quarter of the part's points. A task whose solution is a
// single command may be solved by that command, or by another fault in place of a fault.
// Errors: those of the lab's script.
Result<std::vector<std::string>> lazy_findings(TaskStarts& starts, std::size_t part);

}  // namespace orrery::course
