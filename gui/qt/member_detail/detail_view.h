// InsideView shows one detail panel in place of the cluster diagram, with a button to go back.
#pragma once

#include <map>

#include <QStackedWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/member_detail/member_header.h"

namespace orrery::gui {

class InsideView : public BackgroundWidget {
 public:
  InsideView(Session* session, const Theme* theme, QWidget* parent);

  // Shows the panel with this name (detail_panel_catalog.h), creating it on first use.
  void show_panel(const QString& name);
  QString shown() const { return shown_; }
  // The button that opens a related panel. It is hidden if there is none.
  Button* related() { return related_; }
  QWidget* panel() { return panels_.at(shown_); }
  MemberHead* head() { return head_; }

 private:
  Session* session_;
  MemberHead* head_;
  Button* related_;
  Label* legend_;
  QStackedWidget* place_;
  std::map<QString, QWidget*> panels_;
  QString shown_;
};

}  // namespace orrery::gui
