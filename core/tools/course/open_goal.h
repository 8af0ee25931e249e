// Finds out why a task's goal does not hold at the cursor although the student may have done the right thing: the last
// command ran past the step at which it held, or the result has yet to arrive.
#pragma once

#include <cstddef>
#include <vector>

#include "course/lab_progress.h"

namespace orrery::course {

struct OpenGoal {
  std::size_t held_at = 0;  // a step of the last command; 0 = none
  bool is_pending = false;  // it will hold within ten seconds, if the student only lets time pass
  std::size_t due_at = 0;   // the step at which it will

  friend bool operator==(const OpenGoal&, const OpenGoal&) = default;
};

// Looks a bounded number of steps in each direction, and only from the end of a branch. The run does not change.
OpenGoal examine_open_goal(LabProgress& course);

// The last position from `from` to the cursor at which all conditions held; 0 = none.
std::size_t last_step_meeting(script::Interpreter& run, std::size_t from,
                              const std::vector<TaskCondition>& conditions);

}  // namespace orrery::course
