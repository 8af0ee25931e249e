// Grades one student's whole submission, the lab record and the code, into one row. Every output of `orrery grade
// --class`, --gradescope and --junit is made from these rows, so all show the same total.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/commands.h"
#include "course/answer_credit.h"
#include "course/function_grader/task.h"
#include "course/gradebook/class_table.h"
#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"
#include "course/raft_grader/stages.h"

namespace orrery::cli {

course::ExpectedWork expected_work(const course::Lab& lab);

// What --credit says, or else the setting of the classroom whose folder is graded.
course::AnswerCredit answer_credit(const GradeOptions& options);

struct GradedSubmission {
  course::CohortRow row;
  course::Grade grade = {};  // of the record
  course::LabRecord record = {};
};

class SubmissionGrader {
 public:
  // Decides what counts toward the total: what --count says, or else what anyone has submitted. The options and the lab
  // must outlive the grader. Errors: the lab has no code to count, or code cannot be run safely here.
  static Result<SubmissionGrader> make(const GradeOptions& options, const course::Lab& lab,
                                       const std::vector<course::StudentSubmission>& all);

  GradedSubmission grade(const course::StudentSubmission& one) const;
  // The points available to a student who has submitted nothing.
  std::size_t max_points() const;

  // Says what the total includes. Empty for a lab without code.
  std::string total_text() const;

 private:
  SubmissionGrader(const GradeOptions& options, const course::Lab& lab);

  std::string code_name() const;
  void choose_what_counts(const std::vector<course::StudentSubmission>& all);
  Result<void> read_code_scores();
  GradedSubmission grade_record(const course::StudentSubmission& one) const;
  Result<course::CohortPart> grade_function(const course::StudentSubmission& one) const;
  course::CohortPart grade_program(const course::StudentSubmission& one) const;
  void add_code(const course::StudentSubmission& one, course::CohortRow& row) const;

  const GradeOptions* options_;
  const course::Lab* lab_;
  const course::function_grader::Task* task_;  // null = the lab has no function to write
  const course::raft_grader::Stage* stage_;    // null = it is no Raft programming lab
  std::uint32_t edition_ =
      0;  // the newest that the class took, which also counts for those who took none
  bool counts_record_ = true;
  bool counts_code_ = false;
  std::map<std::string, course::CohortPart> code_scores_;  // by submission, from --code-scores
};

}  // namespace orrery::cli
