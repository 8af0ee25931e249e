// LabPanel is the Debugger's dockable lab panel. It shows the lab guide or the full lab text, or the list of labs if
// none is active.
#pragma once

#include "gui/qt/lab_guide/guide.h"
#include "gui/qt/lab_guide/lab_list.h"

class QTextBrowser;

namespace orrery::gui {

class LabPanel : public QWidget {
 public:
  LabPanel(Session* session, const Theme* theme, QWidget* parent);

  Guide& guide() { return *guide_; }
  LabList* labs() { return labs_; }
  QTextBrowser* text() { return text_; }
  Button* labs_button() { return to_labs_; }
  Button* text_button() { return to_text_; }
  Button* back_button() { return to_guide_; }

  // Shows and focuses the list of labs. The current lab stays open until another is chosen.
  void show_labs();

 private:
  void follow_lab();
  void show_page(QWidget* page);

  Session* session_;
  Guide* guide_;
  QTextBrowser* text_;
  LabList* labs_;
  Button* to_guide_;
  Button* to_text_;
  Button* to_labs_;
  Label* predicted_;
  QString shown_text_;
  std::size_t told_ = 0;  // the lab's text counter at the last update
};

}  // namespace orrery::gui
