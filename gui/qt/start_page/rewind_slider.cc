#include "gui/qt/start_page/rewind_slider.h"

#include <algorithm>
#include <ranges>

#include <QFontMetricsF>
#include <QMouseEvent>

#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

RewindSlider::RewindSlider(const Theme* theme, QWidget* parent)
    : QSlider(Qt::Horizontal, parent), theme_(theme) {
  setAccessibleName(phrase("Time"));
  setCursor(Qt::PointingHandCursor);
}

void RewindSlider::set_marks(std::vector<Mark> marks) {
  marks_ = std::move(marks);
  update();
}

QSize RewindSlider::sizeHint() const {
  return {whole(*theme_, 120), whole(*theme_, 42)};
}

QLineF RewindSlider::track() const {
  const double margin = scaled(*theme_, 12);
  return {margin, height() - margin, width() - margin, height() - margin};
}

QPointF RewindSlider::place_of(int value) const {
  return track().pointAt(static_cast<double>(value) / std::max(1, maximum()));
}

void RewindSlider::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setPen(QPen(theme_->color(Color::Line), 3, Qt::SolidLine, Qt::RoundCap));
  painter.drawLine(track());
  painter.setPen(QPen(theme_->color(Color::Muted), 3, Qt::SolidLine, Qt::RoundCap));
  painter.drawLine(track().p1(), place_of(value()));
  paint_marks(painter);
  paint_circle(painter, place_of(value()), scaled(*theme_, 9), theme_->color(Color::Accent),
               hasFocus() ? QPen(theme_->color(Color::Text), 2) : QPen(Qt::NoPen));
}

// Where labels would overlap, the later event keeps its own.
void RewindSlider::paint_marks(QPainter& painter) const {
  const QFontMetricsF metrics(theme_->font(Face::Label));
  double free_until = width();
  for (const auto& mark : std::views::reverse(marks_)) {
    const Color color = mark.is_fault ? Color::Bad : Color::Text;
    const QPointF at = place_of(mark.value);
    paint_circle(painter, at, scaled(*theme_, 5), theme_->color(Color::Card),
                 QPen(theme_->color(color), 2));
    const double wide = metrics.horizontalAdvance(mark.label) + 1;
    const double left = std::min(std::max(0.0, at.x() - wide / 2), free_until - wide);
    if (left < 0 || left + wide < at.x()) continue;
    paint_text(painter, *theme_, {Face::Label, color}, QRectF(left, 0, wide, metrics.height()),
               Qt::AlignLeft, mark.label);
    free_until = left - scaled(*theme_, 10);
  }
}

void RewindSlider::mousePressEvent(QMouseEvent* event) {
  mouseMoveEvent(event);
}

void RewindSlider::mouseMoveEvent(QMouseEvent* event) {
  setValue(qRound((event->position().x() - track().x1()) / track().dx() * maximum()));
}

// The wheel scrolls the page.
void RewindSlider::wheelEvent(QWheelEvent* event) {
  event->ignore();
}

}  // namespace orrery::gui
