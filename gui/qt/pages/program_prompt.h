// Asks the user whether a run or script that was opened may start the program that it names.
#pragma once

#include <QString>
#include <QWidget>

namespace orrery::gui {

// Blocks until the user has answered, because the step that needs the program is in progress. The default is no.
bool ask_to_start_program(QWidget* parent, const QString& program);

}  // namespace orrery::gui
