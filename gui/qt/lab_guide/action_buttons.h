// ActionButtons shows a button for each suggested action, next to the equivalent console command. A beginner clicks,
// and learns the commands by seeing them.
#pragma once

#include <vector>

#include <QVBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

struct OfferedAction {
  Icon icon = Icon::None;
  QString label;          // "Write hello = world1"
  QString line;           // "put hello world1"
  bool is_draft = false;  // let the student edit the command before it runs

  friend bool operator==(const OfferedAction&, const OfferedAction&) = default;
};

// The actions that this text asks the student to take, in order: the code spans that have a button label.
std::vector<OfferedAction> actions_in(const QString& text);

class ActionButtons : public QWidget {
 public:
  ActionButtons(Session* session, const Theme* theme, QWidget* parent);

  void show_actions(const std::vector<OfferedAction>& offered);
  const std::vector<Button*>& buttons() const { return buttons_; }

 private:
  // Checks off the commands that were sent. Stepping commands stay available, since they may be needed again.
  void mark_done();

  Session* session_;
  const Theme* theme_;
  QVBoxLayout* column_;
  std::vector<OfferedAction> shown_;
  std::vector<Button*> buttons_;
};

}  // namespace orrery::gui
