// Formats a lab's grade as a self-contained page that the student can send.
#pragma once

#include "course/grade.h"
#include "gui/qt/session/open_lab.h"

namespace orrery::gui {

// The lab's heading, such as "Lab 3 · Voting", or a script's title.
QString lab_text(const OpenLab& lab);
QString points_text(std::size_t points, std::size_t max_points);
// HTML.
QString result_as_page(const OpenLab& lab, const course::Grade& grade);

}  // namespace orrery::gui
