#include "gui/qt/member_detail/toggle.h"

#include <QFontMetricsF>
#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"

namespace orrery::gui {
namespace {

constexpr double kTrack = 40;
constexpr double kHigh = 24;
constexpr double kToWords = 10;  // from the track to the words

}  // namespace

Toggle::Toggle(const Theme* theme, QWidget* parent) : Pressable(theme, parent) {
  setCheckable(true);
  setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void Toggle::set_words(const QString& words) {
  if (words == text()) return;
  setText(words);
  setAccessibleName(words);
  updateGeometry();
}

QSize Toggle::sizeHint() const {
  const QFontMetricsF metrics(theme_->font(Face::BodyMedium));
  const double wide = scaled(*theme_, kTrack + kToWords) + metrics.horizontalAdvance(text()) + 6;
  return {static_cast<int>(wide), whole(*theme_, kHigh + 6)};
}

void Toggle::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const double high = scaled(*theme_, kHigh);
  const QRectF track(3, (height() - high) / 2, scaled(*theme_, kTrack), high);
  const QColor line = theme_->color(Color::Muted);
  paint_box(painter, track, high / 2, theme_->color(isChecked() ? Color::Accent : Color::Faint),
            isChecked() ? QPen(Qt::NoPen) : QPen(line, 1));
  painter.setBrush(theme_->color(Color::Card));
  const double x = isChecked() ? track.right() - high / 2 : track.left() + high / 2;
  painter.drawEllipse(square_at({x, track.center().y()}, scaled(*theme_, 16)));
  const double left = track.right() + scaled(*theme_, kToWords);
  paint_text(painter, *theme_, {Face::BodyMedium, Color::Text},
             QRectF(left, 0, width() - left, height()), Qt::AlignVCenter | Qt::TextSingleLine,
             text());
  if (!hasFocus()) return;
  paint_box(painter, track.adjusted(-2, -2, 2, 2), high / 2 + 2, Qt::NoBrush,
            QPen(theme_->color(Color::Accent), 2));
}

}  // namespace orrery::gui
