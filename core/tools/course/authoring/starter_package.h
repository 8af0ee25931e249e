// Builds the package that a student receives for a lab: its text, scenarios and tasks, without any answers.
//
// The script is cut after each task, which removes the reference solution. The third hint, the setup's assertions, the
// `key` folder and the answers folded into the text are removed too. A question keeps only its text and its choices,
// and is graded against the teacher's copy.
//   requires: each part starts its own world. Otherwise its setup would reveal the previous part's solution.
#pragma once

#include <string>

#include "base/result.h"
#include "course/authoring/zip_writer.h"
#include "course/lab_catalog.h"

namespace orrery::course {

// Builds this student's variant, or the unvaried lab for an empty ID. Errors name the line that prevents packaging.
Result<NamedFiles> starter_of(const Lab& lab, const std::string& student);

// For a programming lab, returns the starter code in this language, the instructions and the protocol. Errors: an
// unknown language, listing the known ones.
Result<NamedFiles> starter_for(const Lab& lab, const std::string& language);

}  // namespace orrery::course
