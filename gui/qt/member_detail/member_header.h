// MemberHead is the header of a member's detail view, with a back button, the view's title and the member. When it is
// narrow, text is dropped before controls are.
#pragma once

#include <QHBoxLayout>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class MemberHead : public QWidget {
  Q_OBJECT

 public:
  MemberHead(Session* session, const Theme* theme, QWidget* parent);

  // With `of_one`, the header also offers a choice of member.
  void show_title(const QString& title, bool of_one);
  // Adds one of the view's own controls in the middle.
  void add(QWidget* control);
  Button* back() { return back_; }
  Switch* members() { return members_; }

  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 Q_SIGNALS:
  void left();

 private:
  void refresh();
  void fit();
  int wanted_width() const;

  Session* session_;
  const Theme* theme_;
  QHBoxLayout* row_;
  Button* back_;
  Label* title_;
  Label* inside_;
  QWidget* control_ = nullptr;
  Switch* members_ = nullptr;
  QString words_;  // the full title
  bool of_one_ = true;
};

}  // namespace orrery::gui
