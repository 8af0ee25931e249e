// Writes and reopens the one file that a student hands in for a lab: the lab record, or a zip archive of the record and
// the student's code. The web app downloads the same file (gui/browser/page/submission.js).
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"
#include "course/lab_record.h"

namespace orrery::cli {

// What --code takes in this lab: "vote.cc", or "DIRECTORY" for a Raft program. Empty if the grader counts no code.
std::string code_of(const course::Lab& lab);
// The command that writes the file. `what` names the lab.
std::string hand_in_command(const course::Lab& lab, const std::string& what);

// `code` is a source file or a program's folder, or empty. A record that `to` already has is kept.
// Errors: `to` exists and is no submission of this student.
Result<void> write_submission(const course::Lab& lab, const course::LabRecord& record,
                              const std::string& code, const std::string& to);

// Whether an unpacked submission has work on this lab besides its code.
bool has_record(const std::string& folder, const course::Lab& lab);

struct RecordFiles {
  std::vector<std::string> files;
  course::ScratchFolders scratch;  // holds those that were unpacked
};

// Replaces each zip archive among the paths with the records in it. Errors: an archive has none.
Result<RecordFiles> record_files(const std::vector<std::string>& paths);

}  // namespace orrery::cli
