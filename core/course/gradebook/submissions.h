// Collects a class's submissions from a folder or an archive, including nested archives. Files are recognized by
// content, because students rename and duplicate them and platforms append ".txt". The owner comes from the
// platform's naming scheme, the enclosing folder or the file name. Nothing is dropped silently: a file that is
// neither a lab record nor a function is listed with the reason.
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

// Returns the submissions sorted by name. `function` is the file that students write ("vote.cc"), or empty if there
// is none. `encoding` receives the one assumed for file names that are not UTF-8. Errors: no such folder or file.
Result<std::vector<StudentSubmission>> hand_ins_of(const std::string& place,
                                                   const std::string& function,
                                                   std::string* encoding = nullptr);

}  // namespace orrery::lab
