// Recognizes submitted code that is a lab's reference solution, which anyone can read in Orrery's repository, and
// gives code a fingerprint so that identical submissions can be grouped. Comments and whitespace are ignored.
#pragma once

#include <string>

#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"

namespace orrery::course {

struct CodeOrigin {
  std::string remark = {};       // a sentence if it is the reference solution
  std::string fingerprint = {};  // empty for the reference solution and for unchanged starter code
};

// `name` is the file that students write, such as "vote.cc".
CodeOrigin origin_of_function(const Lab& lab, const std::string& name, const SubmittedFile& file);
CodeOrigin origin_of_program(const SubmittedProgram& program);

}  // namespace orrery::course
