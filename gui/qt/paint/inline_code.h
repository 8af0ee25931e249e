// Converts text with `inline code` in backticks for display in Qt. Labs and graders use that markup so that the same
// text works in the terminal and the debugger.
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
