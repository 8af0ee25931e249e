// HandOut: what a student gets of a lab: its text, its worlds and its tasks, and nothing that tells an answer.
//   used by: cli (lab hand-out)    uses: lab_progress.h, student_variant.h, zip_writer.h
//   ideas:   the script is cut behind each task: the lines that show one way are left out, and so are why an answer is
//            right, the folder `key`, and the answers that the text folds away. A question that the world answers
//            before the task stays one; of the others only the choices stay, and the teacher's copy grades them.
//   requires: each part begins a world of its own. Otherwise its beginning would show how the part before was done.
#pragma once

#include <string>

#include "base/result.h"
#include "course/authoring/zip_writer.h"
#include "course/lab_catalog.h"

namespace orrery::lab {

// In the worlds of this student; empty = the lab's own. Errors name the line that forbids it.
Result<NamedFiles> hand_out_of(const Lab& lab, const std::string& student);

// Of a lab in which students write a program: what it begins with in this language, the page that leads on, and the
// protocol. Errors: which languages there are.
Result<NamedFiles> hand_out_for(const Lab& lab, const std::string& language);

}  // namespace orrery::lab
