// ActionButtons: what can be done next, a button each, with the line of the console that does the same beside it.
//   used by: TaskCard, FreePlay    uses: button.h, Session
//   ideas:   whoever begins presses; whoever has pressed a few times has read the lines, and types them.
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
  QString words;          // "Write hello = world1"
  QString line;           // "put hello world1"
  bool is_draft = false;  // the reader may change the line before it is done

  friend bool operator==(const OfferedAction&, const OfferedAction&) = default;
};

// What a newcomer is asked to do in this text, in its order: the lines of code that have words of their own.
std::vector<OfferedAction> operations_in(const QString& text);

class ActionButtons : public QWidget {
 public:
  ActionButtons(Session* session, const Theme* theme, QWidget* parent);

  void show_operations(const std::vector<OfferedAction>& operations);
  const std::vector<Button*>& buttons() const { return buttons_; }

 private:
  // A line that has been sent has a tick; what turns the crank may be needed again.
  void mark_done();

  Session* session_;
  const Theme* theme_;
  QVBoxLayout* column_;
  std::vector<OfferedAction> shown_;
  std::vector<Button*> buttons_;
};

}  // namespace orrery::gui
