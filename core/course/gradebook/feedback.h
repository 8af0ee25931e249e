// Builds a student's feedback page, with the points, an explanation of each lost point and the step of the student's
// run that shows it. It is a single file because learning platforms rename returned files and deliver them
// separately. The page is readable as text, and Orrery can open the first run in it. If labs/page has built the web
// app, each run is also interactive and opens at the step that lost the point.
#pragma once

#include <string>

#include "course/grade.h"
#include "course/gradebook/class_table.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"

namespace orrery::lab {

// From where the clusters come that live in a student's page; neither = the runs are told as text alone.
struct Living {
  std::string core = {};   // where, seen from it, the one page lies that all students' pages use
  std::string whole = {};  // or that page itself: each student gets a copy
};

// `row`: what a teacher sees of the student; `grade`: of the record, empty where there is none.
std::string feedback_page(const Course& course, const CohortRow& row, const Grade& grade,
                          const LabRecord& record, const Living& living = {});

}  // namespace orrery::lab
