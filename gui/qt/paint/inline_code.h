// Converts text with `inline code` in backticks for display in Qt. Labs and graders use that markup so that the same
// text works in the terminal and the debugger.
#pragma once

#include <QString>

namespace orrery::gui {

// Converts one code span, without its backticks, to HTML.
using ShowCode = QString (*)(const QString& line);

// Marks up the line in the code font.
QString as_code(const QString& line);
// Converts text to HTML, formatting each code span with `show`. An unmatched backtick is literal.
QString as_html(const QString& text, ShowCode show = as_code);
// Strips the backticks, for widgets that have only one font.
QString without_marks(const QString& text);

}  // namespace orrery::gui
