// Combines a class's grades in several labs into one gradebook, with a row for each student and a column for each lab.
#pragma once

#include <string>
#include <vector>

#include "course/gradebook/class_table.h"
#include "course/gradebook/submissions.h"
#include "course/lab_catalog.h"

namespace orrery::course {

// What a student has submitted for several labs, sorted by lab.
class CourseSubmission {
 public:
  // requires: `all` outlives this object
  CourseSubmission(const StudentSubmission& all, const std::vector<Lab>& known);

  // The files that belong to this lab. A Raft program belongs to all Raft labs.
  StudentSubmission for_lab(const Lab& lab) const;
  // A row without parts, which says what could not be assigned to a lab.
  const CohortRow& row() const { return row_; }

 private:
  const StudentSubmission* all_;
  std::vector<std::vector<std::string>> recorded_;  // the names of the labs in each record
  CohortRow row_;
};

// Adds a lab's grade to a student's row as one part. If the lab could not be graded, the row gets no total, so that no
// import takes it for zero points.
void add_lab(const Lab& lab, const CohortRow& graded, CohortRow& row);

// One line per student, with the points in each lab. Starts with a byte-order mark.
std::string course_csv(const std::vector<CohortRow>& rows);

}  // namespace orrery::course
