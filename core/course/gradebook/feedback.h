// Feedback: what a student gets back: one page with the points, a sentence for each lost one, and the moment of their
//           own run that shows it.
//   used by: cli (grade --class)    uses: grade.h, shared_page.h
//   ideas:   platforms rename what they hand back, and give each file alone: so everything is in the one page. All of
//            it can be read as text, and Orrery opens the first run in it. Where labs/page has made a page for
//            clusters, each run lives in this one, at the moment that lost the point.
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
