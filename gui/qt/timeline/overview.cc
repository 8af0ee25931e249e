#include "gui/qt/timeline/overview.h"

#include <algorithm>

#include <QMouseEvent>
#include <QPainter>

#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

Overview::Overview(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent), session_(session), theme_(theme) {
  setFixedHeight(36);
  setCursor(Qt::PointingHandCursor);
  setAccessibleName(phrase("the whole run"));
  setToolTip(phrase("The whole run. A click goes to that time."));
}

void Overview::show_stretch(StepRange seen) {
  seen_ = seen;
  update();
}

std::size_t Overview::length() const {
  return std::max<std::size_t>(session_->steps().marks().size(), 1);
}

std::size_t Overview::position_at(double x) const {
  const OverviewScale scale{.length = length(), .width = static_cast<double>(width())};
  return std::min(scale.position_at(x), session_->steps().marks().size());
}

void Overview::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const QRectF all(rect());
  paint(painter, draw_overview(session_->branch_summary(), length(), seen_, plain(all.size())),
        *theme_, all);
}

void Overview::mousePressEvent(QMouseEvent* event) {
  if (event->button() == Qt::LeftButton) session_->scrub(position_at(event->position().x()));
}

void Overview::mouseMoveEvent(QMouseEvent* event) {
  if ((event->buttons() & Qt::LeftButton) != 0) {
    session_->scrub(position_at(event->position().x()));
  }
}

void Overview::mouseReleaseEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  session_->jump(position_at(event->position().x()));
}

}  // namespace orrery::gui
