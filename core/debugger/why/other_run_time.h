// A story lists its rows by the times of this run. An event of the other run can have another time.
//   in: answer_format.cc
#pragma once

#include <string>

#include "why/answer.h"

namespace orrery::explain {

// "4.2 s". It is empty if the row's own time is that of the other run too.
std::string other_run_time(const Story& story, const StoryRow& row);

}  // namespace orrery::explain
