// HandIns: what a class has handed in: a folder or an archive, as a platform hands it out or a teacher has gathered it.
//   used by: cli (grade --class)    uses: lms_file_names.h, host (unpack.h)
//   ideas:   a file is known by what stands in it, not by its name: people rename and double files, and platforms add
//            ".txt". Whose it is, the platform says, or the folder in which it lies, or its own name. Archives in
//            archives are opened. Nobody vanishes: whatever is no record and no function is named, with the reason.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/lms_file_names.h"

namespace orrery::lab {

struct SubmittedFile {
  std::string path;  // in what was handed in: "anna.zip/course.json"
  std::string bytes;
};

struct StudentSubmission {
  Owner owner;  // at least its name is there
  std::vector<SubmittedFile> records = {};
  std::vector<SubmittedFile> functions = {};
  std::vector<std::string> unread =
      {};  // "report.pdf: it's neither a record nor vote.cc", a sentence each
};

// `function`: the name of the file in which the lab's students write one, "vote.cc"; empty = they write none. By name.
// Errors: there is no such folder or file.
Result<std::vector<StudentSubmission>> hand_ins_of(const std::string& place,
                                                   const std::string& function);

}  // namespace orrery::lab
