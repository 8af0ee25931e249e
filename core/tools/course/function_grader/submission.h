// Compiles a student's function, links it into Orrery's core and grades every point. The student's object file
// precedes the core's libraries, so the linker picks the student's definition. Each point runs in its own process
// with its own limits, so a crash or hang in one does not affect the others.
//   invariant: the file, the task and the build determine the grade, unless a time limit is exceeded, which is
//            reported.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "course/function_grader/task.h"

namespace orrery::course::function_grader {

struct LostRule {
  std::string rule = {};    // what should hold
  std::string why = {};     // one sentence on what failed, with the values
  std::string run = {};     // saved run that ends at the failure; empty = none
  std::size_t presses = 0;  // presses of Step until the failure shows
  std::size_t points = 1;
  std::string name = {};  // a Raft rule's name, as scenarios mark it
  std::string says = {};  // the sentence to display, if `rule` is only an identifier
  std::string harm = {};  // as in Verdict
  bool has_crashed = false;

  const std::string& title() const { return says.empty() ? rule : says; }

  friend bool operator==(const LostRule&, const LostRule&) = default;
};

struct CodeGrade {
  std::size_t points = 0;
  std::size_t max_points = 0;
  std::vector<LostRule> lost;
  std::string printed;      // the function's first output
  std::string passes = {};  // of a function: as in TrivialFunction

  friend bool operator==(const CodeGrade&, const CodeGrade&) = default;
};

struct SubmissionOptions {
  std::string build = {};  // a finished build's folder; empty = platform::build_folder()
  std::string given = {};  // the starter code; an unmodified copy earns no points
  // The edition of the lab in which the student worked, and whose rules apply; 0 = the current one.
  std::uint32_t edition = 0;
  bool is_sanitized = false;  // only for memory_errors.h
};

// The programming tasks in a lab's folder, and the starter file for one.
std::vector<const Task*> tasks_in(const std::string& lab_folder);
std::string given_file(const std::string& lab_folder, const Task& task);

// The checker program built for one file. It is deleted with its folder.
class Executable {
 public:
  // Errors: no compiler, no build to link against, or the compiler's first error with the student's line.
  static Result<Executable> make(const Task& task, const std::string& file,
                                 const std::string& folder, const SubmissionOptions& options);
  // The same for this text in any encoding, whatever the file holds now.
  static Result<Executable> make(const Task& task, const std::string& file,
                                 const std::string& source, const std::string& folder,
                                 const SubmissionOptions& options);

  CodeGrade grade() const;
  // Empty for the unmodified starter code, which is not compiled.
  const std::string& path() const { return path_; }

 private:
  Executable(const Task& task, std::string path, std::uint32_t edition)
      : task_(&task), path_(std::move(path)), edition_(edition) {}

  const Task* task_;
  std::string path_;
  std::uint32_t edition_;  // whose rules apply
};

// Builds the checker in a temporary folder and grades the file with it.
Result<CodeGrade> grade_submission(const Task& task, const std::string& file,
                                   const SubmissionOptions& options = {});

}  // namespace orrery::course::function_grader
