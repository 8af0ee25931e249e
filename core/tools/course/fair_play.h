// Refuses the commands that would do a lab's task for the student, or answer its open question.
#pragma once

#include "base/result.h"
#include "course/lab_progress.h"

namespace orrery::course {

// Errors: InvalidState, if the command is or contains a search. A part that teaches a search allows it, by naming it
// between backticks in its text or by using it in its solution.
Result<void> refuse_search(const LabProgress& course, const script::CommandBody& body);

// For the time in which a question waits for its answer. It also refuses to print what the part's view hides.
Result<void> refuse_spoiler(const LabProgress& course, const script::CommandBody& body);

}  // namespace orrery::course
