// Keeps a double click in the lab guide from acting twice. The first click usually replaces the guide's content, so
// the second would land on something that the student has not read, and could answer a question or skip a task.
#pragma once

#include <QPointer>
#include <QWidget>

namespace orrery::gui {

class DoubleClickGuard : public QObject {
 public:
  // `advances` is the button that changes its meaning with every click, although it stays in place.
  DoubleClickGuard(QWidget* guide, const QWidget* advances);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  QWidget* guide_;
  const QWidget* advances_;
  QPointer<QObject> pressed_;  // the guide's button that got the last press
  bool was_button_ = false;    // stays true when that click has deleted the button
};

}  // namespace orrery::gui
