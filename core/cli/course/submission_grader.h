// Grades one student's whole submission, the lab record and the code, into one row. Every output of `orrery grade
// --class`, --gradescope and --junit is made from these rows, so all show the same total.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/commands.h"
#include "course/function_grader/task.h"
#include "course/gradebook/class_table.h"
#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/stages.h"

namespace orrery::cli {

lab::ExpectedWork expected_work(const lab::Lab& lab);

struct GradedSubmission {
  lab::CohortRow row;
  lab::Grade grade = {};  // of the record
  lab::LabRecord record = {};
};

class SubmissionGrader {
 public:
  // Decides what counts toward the total: what --count says, or else what anyone has submitted. The options and the lab
  // must outlive the grader. Errors: the lab has no code to count, or code cannot be run safely here.
  static Result<SubmissionGrader> make(const GradeOptions& options, const lab::Lab& lab,
                                       const std::vector<lab::StudentSubmission>& all);

  GradedSubmission grade(const lab::StudentSubmission& one) const;

  // A line that says what the total includes. Empty for a lab without code.
  std::string total_in_words() const;

 private:
  SubmissionGrader(const GradeOptions& options, const lab::Lab& lab);

  std::string code_name() const;
  void choose_what_counts(const std::vector<lab::StudentSubmission>& all);
  Result<void> read_code_scores();
  GradedSubmission grade_record(const lab::StudentSubmission& one) const;
  lab::CohortPart grade_function(const lab::StudentSubmission& one) const;
  lab::CohortPart grade_program(const lab::StudentSubmission& one) const;
  void add_code(const lab::StudentSubmission& one, lab::CohortRow& row) const;

  const GradeOptions* options_;
  const lab::Lab* lab_;
  const lab::code::Task* task_;           // null = the lab has no function to write
  const lab::raft_grader::Stage* stage_;  // null = it is no Raft programming lab
  bool counts_record_ = true;
  bool counts_code_ = false;
  std::map<std::string, lab::CohortPart> code_scores_;  // by submission, from --code-scores
};

}  // namespace orrery::cli
