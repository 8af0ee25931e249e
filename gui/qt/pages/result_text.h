// A lab's points as a page that can be sent: one file, nothing else.
//   used by: ResultPage    uses: lab (Grade)
#pragma once

#include "course/grade.h"
#include "gui/qt/session/open_lab.h"

namespace orrery::gui {

// "Lab 3 · Voting"; of a script its title.
QString lab_words(const OpenLab& lab);
QString points_words(std::size_t points, std::size_t most);
// HTML.
QString result_as_page(const OpenLab& lab, const lab::Grade& grade);

}  // namespace orrery::gui
