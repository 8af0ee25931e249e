// Marks: what labs and points say is written for terminal and window alike, with lines of code in `marks like these`.
//   used by: MarkedLabel, LabText, questions, the result page    uses: Qt Core
#pragma once

#include <QString>

namespace orrery::gui {

// One line of code, without its marks, as HTML.
using ShowCode = QString (*)(const QString& line);

// In the type for code.
QString as_code(const QString& line);
// HTML with each line shown so. A mark that lacks its second one is text.
QString as_html(const QString& words, ShowCode show = as_code);
// For what has no second type.
QString without_marks(const QString& words);

}  // namespace orrery::gui
