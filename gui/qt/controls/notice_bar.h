// NoticeBar shows a one-line notice with its actions. Errors, waiting clients and progress appear here instead of in
// modal dialogs. It uses the free space next to the menus, so it moves and covers nothing. Clicking a truncated
// notice shows all of it.
#pragma once

#include <functional>

#include <QWidget>

#include "base/result.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"

namespace orrery::gui {

struct Notice {
  // A notice replaces an older one with the same topic. A lower topic stays hidden while a higher one is shown.
  enum class Topic : std::uint8_t { Beside, Visit, Watched, Hint, Waiting, Error, Busy };
  Topic topic = Topic::Hint;
  QString message = {};
  QString act = {};  // on a button; empty = none
  std::function<void()> on_act = {};
};

class NoticeBar : public QWidget {
 public:
  NoticeBar(const Theme* theme, QWidget* parent);

  void show_notice(Notice notice);
  // Shows an error, after an optional sentence about what was attempted.
  void complain(const Error& error, const QString& before = {});
  void dismiss(Notice::Topic topic);
  QString text() const { return notices_.empty() ? QString() : notices_.back().message; }
  Button* act_button() { return act_; }
  // Positions the bar in this area of `place`.
  void stand_in(QWidget* place, const QRect& area);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  void show_first();
  void fit();

  const Theme* theme_;
  std::vector<Notice> notices_;  // the one to be shown last
  QString announced_;            // to screen readers
  Label* message_label_;         // elided to fit
  Button* more_;
  Button* act_;
  Button* close_;
};

}  // namespace orrery::gui
