#include "gui/qt/lab_guide/double_click_guard.h"

#include <QAbstractButton>
#include <QApplication>

namespace orrery::gui {

// The filter is on the application because the second click can land outside the guide, such as on the results page.
DoubleClickGuard::DoubleClickGuard(QWidget* guide, const QWidget* advances)
    : QObject(guide), guide_(guide), advances_(advances) {
  qApp->installEventFilter(this);
}

bool DoubleClickGuard::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::MouseButtonPress && watched->isWidgetType()) {
    const auto* button = qobject_cast<QAbstractButton*>(watched);
    was_button_ = button != nullptr && guide_->isAncestorOf(button);
    pressed_ = watched;
  }
  if (event->type() != QEvent::MouseButtonDblClick || !watched->isWidgetType()) return false;
  // Two quick clicks on an unchanged button, such as the one for a single step, are meant as two.
  return watched == advances_ || (was_button_ && watched != pressed_.data());
}

}  // namespace orrery::gui
