// Shows a lesson in the terminal, and passes on what the student types.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "course/lesson/lesson.h"

namespace orrery::cli {

// Plays the lab from this part until the student quits, and returns the exit status. `last_words` are printed when the
// last task is done.
int play_lesson(course::Lesson& lesson, std::size_t part, std::vector<std::string> last_words);

// Replays an attempt at a part and lets the user inspect it from this step on. Nothing is saved.
int view_attempt(course::Lesson& lesson, std::size_t part, const course::Attempt& attempt,
                 std::size_t step);

// What the student is told when their record cannot be written.
Error unsaved_work(const Error& cause);

}  // namespace orrery::cli
