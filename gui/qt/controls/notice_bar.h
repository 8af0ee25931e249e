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
  enum class Topic : std::uint8_t { Beside, Visit, Watched, Hint, Waiting, Trouble, Busy };
  Topic topic = Topic::Hint;
  QString words = {};
  QString act = {};  // on a button; empty = none
  std::function<void()> on_act = {};
};

class NoticeBar : public QWidget {
 public:
  NoticeBar(const Theme* theme, QWidget* parent);

  void tell(Notice notice);
  // Shows an error, after an optional sentence about what was attempted.
  void complain(const Error& error, const QString& before = {});
  void dismiss(Notice::Topic topic);
  QString words() const { return notices_.empty() ? QString() : notices_.back().words; }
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
  QString said_;                 // to screen readers
  Label* words_;                 // elided to fit
  Button* more_;
  Button* act_;
  Button* close_;
};

}  // namespace orrery::gui
