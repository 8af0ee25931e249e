#include "gui/qt/panels/refresh_coalescer.h"

#include <QEvent>
#include <QWidget>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

RefreshCoalescer::RefreshCoalescer(QWidget* widget, const Session* session,
                                   std::initializer_list<void (Session::*)()> changes,
                                   std::function<void()> refresh)
    : QObject(widget), widget_(widget), session_(session), refresh_(std::move(refresh)) {
  widget->installEventFilter(this);
  for (const auto change : changes) connect(session, change, this, &RefreshCoalescer::mark);
  connect(session, &Session::rested, this, [this] {
    if (due_) mark();
  });
}

void RefreshCoalescer::mark() {
  due_ = true;
  if (posted_ || !widget_->isVisible()) return;
  posted_ = true;
  QMetaObject::invokeMethod(this, [this] { run(); }, Qt::QueuedConnection);
}

bool RefreshCoalescer::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Show) run();
  if (is_new_look(event)) mark();
  return QObject::eventFilter(watched, event);
}

void RefreshCoalescer::run() {
  posted_ = false;
  if (!due_ || session_->is_changing_run()) return;
  due_ = session_->is_busy();  // some widgets refresh only in part then
  refresh_();
}

}  // namespace orrery::gui
