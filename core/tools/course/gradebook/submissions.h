// Collects a class's submissions from a folder or an archive, including nested archives. Files are recognized by
// content, because students rename and duplicate them and platforms append ".txt". The owner comes from the
// platform's naming scheme, the enclosing folder or the file name. Nothing is dropped silently: a file that cannot be
// graded is listed with the reason.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/gradebook/lms_file_names.h"
#include "platform/temp_directory.h"

namespace orrery::course {

struct SubmittedFile {
  std::string path;  // within the submission: "anna.zip/course.json"
  std::string bytes;
};

// A Raft node, for labs 21 to 28.
struct SubmittedProgram {
  std::string path;      // of its `start` file, within the submission
  std::string folder;    // on disk
  std::string lab = {};  // the only lab in which it counts; empty = all
};

inline constexpr const char* kAbsentRemark =
    "this student is in the roster, but has submitted no file";

struct StudentSubmission {
  Owner owner;  // always has a name
  std::vector<SubmittedFile> records = {};
  std::vector<SubmittedFile> functions = {};
  std::vector<SubmittedProgram> programs = {};
  std::vector<std::string> unread = {};  // "report.pdf: it is not a lab record", a sentence each
  bool is_absent = false;                // only the roster has this student

  bool has_code() const { return !functions.empty() || !programs.empty(); }
  bool is_empty() const { return records.empty() && !has_code(); }
};

// What a lab asks for besides the record.
struct ExpectedWork {
  std::string function = {};  // the file that students write ("vote.cc"); empty = none
  bool has_program = false;
  std::string lab = {};  // its name in records; empty = the work on every lab is wanted
  std::vector<std::string> lab_names = {};  // a file named after a lab is not named after a student
  std::vector<std::string> beside_program =
      {};  // files of other labs that a program's folder may hold
};

using ScratchFolders = std::vector<std::shared_ptr<const platform::TempDirectory>>;

struct Download {
  Platform platform = Platform::None;
  std::vector<StudentSubmission> students = {};  // sorted by name
  std::vector<std::string> unassigned = {};      // files of no student, each with the reason
  bool has_escaped_names = false;                // some file names are not UTF-8
  ScratchFolders scratch = {};                   // holds the extracted programs
};

// Reads a whole class. Errors: no such folder or archive.
Result<Download> read_download(const std::string& place, const ExpectedWork& expected);

// Reads files, folders and archives as one student's submission. Records of several students still give several.
Result<Download> read_submission(const std::vector<std::string>& places,
                                 const ExpectedWork& expected);

}  // namespace orrery::course
