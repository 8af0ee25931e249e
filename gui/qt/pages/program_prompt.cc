#include "gui/qt/pages/program_prompt.h"

#include <QMessageBox>
#include <QPushButton>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

bool ask_to_start_program(QWidget* parent, const QString& program) {
  const QString question =
      phrase(
          "This file wants to start a program:\n\n%1\n\nThe program can read your files. Start it "
          "only if you trust the file's author.")
          .arg(program);
  QMessageBox box(QMessageBox::Warning, phrase("Orrery"), question, QMessageBox::NoButton, parent);
  box.setTextFormat(Qt::PlainText);
  const auto* start = box.addButton(phrase("Start the program"), QMessageBox::AcceptRole);
  box.setDefaultButton(box.addButton(phrase("Don't start"), QMessageBox::RejectRole));
  box.exec();
  return box.clickedButton() == start;
}

}  // namespace orrery::gui
