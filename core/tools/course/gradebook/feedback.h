// Builds a student's feedback page, with the points, an explanation of each lost point and the step of the student's
// run that shows it. It is a single file because learning platforms rename returned files and deliver them
// separately. The page is readable as text, and Orrery can open the first run in it. If labs/page has built the web
// app, each run is also interactive and opens at the step that lost the point.
#pragma once

#include <string>
#include <string_view>

#include "course/grade.h"
#include "course/gradebook/class_table.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"

namespace orrery::course {

// Where a feedback page gets the web app from. If both fields are empty, runs are shown as text only.
struct WebAppSource {
  std::string core = {};   // relative URL of a copy that all pages share
  std::string whole = {};  // or the web app itself, copied into each page
};

// `row` is the student's row in the class table. `grade` is the lab record's grade, empty if there is no record.
std::string feedback_page(const LabProgress& course, const CohortRow& row, const Grade& grade,
                          const LabRecord& record, const WebAppSource& living = {});

// Recognizes such a page, and the copy of the web app that goes beside the pages. A new grading supersedes both.
bool is_feedback_file(std::string_view bytes);

}  // namespace orrery::course
