// InsideView shows one detail panel in place of the cluster diagram, with a button to go back.
#pragma once

#include <map>

#include <QStackedWidget>

#include "gui/qt/controls/surface.h"
#include "gui/qt/member_detail/member_head.h"

namespace orrery::gui {

class InsideView : public Surface {
 public:
  InsideView(Session* session, const Theme* theme, QWidget* parent);

  // By its name (inside_panels.h); made when it is first wanted.
  void show_panel(const QString& name);
  QString shown() const { return shown_; }
  // To the panel that shows more of the same; hidden where there is none.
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
