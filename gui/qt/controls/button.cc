#include "gui/qt/controls/button.h"

#include <algorithm>
#include <utility>

#include <QButtonGroup>
#include <QFontMetricsF>
#include <QKeyEvent>

#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/text_layout_cache.h"

namespace orrery::gui {
namespace {

constexpr double kCorner = 8;
constexpr double kIconWidth = 22;  // the icon and the gap behind it
constexpr double kArrowWidth = 18;

double height_of(Button::Kind kind) {
  switch (kind) {
    case Button::Kind::Chip: return 32;
    case Button::Kind::Part: return 30;
    case Button::Kind::Link: return 24;
    case Button::Kind::Plain:
    case Button::Kind::Primary:
    case Button::Kind::Dim: return 36;
  }
  return 36;
}

}  // namespace

double key_width(const Theme& theme, const QString& key) {
  const QFontMetricsF metrics(theme.font(Face::Label));
  return std::max(scaled(theme, 22), metrics.horizontalAdvance(key) + scaled(theme, 12));
}

double paint_key(QPainter& painter, const Theme& theme, QPointF right, const QString& key,
                 const QColor& color) {
  const double width = key_width(theme, key);
  const double height = scaled(theme, 22);
  const QRectF cap(right.x() - width, right.y() - height / 2, width, height);
  QColor edge = color;
  edge.setAlphaF(0.55F);
  paint_box(painter, cap.adjusted(0.5, 0.5, -0.5, -0.5), 5, Qt::NoBrush, QPen(edge, 1));
  painter.setPen(color);
  painter.setFont(theme.font(Face::Label));
  painter.drawText(cap, Qt::AlignCenter, key);
  return cap.left();
}

// -- Pressable

Pressable::Pressable(const Theme* theme, QWidget* parent) : QAbstractButton(parent), theme_(theme) {
  setFocusPolicy(Qt::TabFocus);
  setCursor(Qt::PointingHandCursor);
}

void Pressable::keyPressEvent(QKeyEvent* event) {
  if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) return click();
  QAbstractButton::keyPressEvent(event);
}

void Pressable::enterEvent(QEnterEvent* event) {
  update();
  QAbstractButton::enterEvent(event);
}

void Pressable::leaveEvent(QEvent* event) {
  update();
  QAbstractButton::leaveEvent(event);
}

void Pressable::changeEvent(QEvent* event) {
  if (is_new_look(event)) updateGeometry();
  QAbstractButton::changeEvent(event);
}

// -- Button

Button::Button(const Theme* theme, Kind kind, Icon icon, const QString& label, QWidget* parent)
    : Pressable(theme, parent), kind_(kind), icon_(icon) {
  setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
  set_label(icon, label);
}

void Button::set_label(Icon icon, const QString& label) {
  if (icon_ == icon && text() == label) return;
  icon_ = icon;
  setText(label);
  setAccessibleName(label);
  updateGeometry();
  update();
}

void Button::set_kind(Kind kind) {
  if (kind_ == kind) return;
  kind_ = kind;
  updateGeometry();
  update();
}

void Button::set_key(const QString& key) {
  key_ = key;
  updateGeometry();
}

void Button::set_opens(bool opens) {
  opens_ = opens;
  updateGeometry();
}

void Button::set_bare(bool bare) {
  if (bare_ == bare) return;
  bare_ = bare;
  if (toolTip().isEmpty() || toolTip() == text()) setToolTip(bare ? text() : QString());
  updateGeometry();
}

void Button::set_max_width(int max_width) {
  max_width_ = max_width;
  updateGeometry();
}

void Button::set_compact(bool compact) {
  compact_ = compact;
  updateGeometry();
}

void Button::set_color(Color color) {
  if (std::exchange(color_, color) != color) update();
}

double Button::margin() const {
  if (kind_ == Kind::Link) return scaled(*theme_, 4);
  return scaled(*theme_, kind_ == Kind::Chip || compact_ ? 10 : 14);
}

QFont Button::label_font() const {
  if (kind_ == Kind::Link && compact_) return theme_->font(Face::Dense);
  if (kind_ == Kind::Chip) return theme_->font(Face::Label);
  const bool strong = kind_ == Kind::Primary || (kind_ == Kind::Part && isChecked());
  QFont font = theme_->font(strong ? Face::BodyStrong : Face::BodyMedium);
  if (compact_) font.setPixelSize(whole(*theme_, 14));
  return font;
}

double Button::label_width() const {
  double width = 0;
  if (icon_ != Icon::None) width += scaled(*theme_, bare_ ? 16 : kIconWidth);
  if (opens_ && !bare_) width += scaled(*theme_, kArrowWidth);
  if (bare_) return width;
  // A segment keeps its width when its label becomes bold.
  QFont font = label_font();
  if (kind_ == Kind::Part) font.setWeight(theme_->font(Face::BodyStrong).weight());
  return width + TextLayoutCache::shared().width(font, text());
}

double Button::cap_width() const {
  return key_.isEmpty() ? 0 : key_width(*theme_, key_) + scaled(*theme_, 10);
}

bool Button::wraps() const {
  return max_width_ > 0 && label_width() + 2 * margin() > max_width_;
}

QSize Button::sizeHint() const {
  const double around = cap_width() + 2 * margin();
  const int height = whole(*theme_, height_of(kind_));
  if (!wraps()) return {static_cast<int>(label_width() + around + 0.999), height};
  const QFontMetricsF metrics(label_font());
  const QRectF page(0, 0, max_width_ - around, 10 * height);
  const QRectF text_rect = metrics.boundingRect(page, Qt::TextWordWrap, text());
  return {max_width_,
          static_cast<int>(height + text_rect.height() - metrics.lineSpacing() + 0.999)};
}

Button::Colors Button::resting_colors() const {
  const auto color = [this](Color role) { return theme_->color(role); };
  Colors out{color(Color::Card), color(Color::Line), color(Color::Text)};
  if (kind_ == Kind::Primary) out = {color(Color::Accent), QColor(), color(Color::OnAccent)};
  if (kind_ == Kind::Dim) out.color = color(Color::Muted);
  if (kind_ == Kind::Link) out = {QColor(), QColor(), color(Color::Accent)};
  if (kind_ == Kind::Part && !isChecked()) out = {QColor(), QColor(), color(Color::Muted)};
  if (kind_ == Kind::Chip && isChecked()) {
    out = {color(Color::SelectedTint), color(Color::Accent), color(Color::Accent)};
  }
  if (color_ != Color::None) out.color = color(color_);
  if (color_ != Color::None && out.edge.isValid()) out.edge = color(color_);
  return out;
}

Button::Colors Button::colors() const {
  const auto color = [this](Color role) { return theme_->color(role); };
  const bool hovered = underMouse() && isEnabled();
  Colors out = resting_colors();
  if (hovered && kind_ == Kind::Primary) out.fill = out.fill.lighter(112);
  if (hovered && out.fill == color(Color::Card)) out.fill = color(Color::Page);
  if (isDown() && kind_ != Kind::Link) out.fill = color(Color::SelectedTint);
  if (isDown()) out.color = color(Color::Text);
  if (!isEnabled()) out.color = color(Color::Muted);
  if (!isEnabled() && kind_ == Kind::Primary) out.fill = color(Color::Faint);
  return out;
}

void Button::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const Colors shown = colors();
  const QRectF all = inside_of(this, 0.5);
  const double corner = kind_ == Kind::Part ? kCorner - 2 : kCorner;
  paint_box(painter, all, corner, shown.fill.isValid() ? QBrush(shown.fill) : QBrush(Qt::NoBrush),
            shown.edge.isValid() ? QPen(shown.edge, 1) : QPen(Qt::NoPen));
  const bool at_left = !key_.isEmpty() || wraps();
  const double left = at_left ? margin() : (width() - label_width()) / 2;
  paint_label(painter, shown, left);
  if (!key_.isEmpty()) {
    paint_key(painter, *theme_, {width() - margin() + 4, height() / 2.0}, key_, shown.color);
  }
  if (!hasFocus()) return;
  paint_box(painter, all.adjusted(0.5, 0.5, -0.5, -0.5), corner, Qt::NoBrush,
            QPen(theme_->color(Color::Accent), 2));
}

void Button::paint_label(QPainter& painter, const Colors& shown, double left) const {
  const double middle = height() / 2.0;
  if (icon_ != Icon::None) {
    const double size = scaled(*theme_, kind_ == Kind::Chip ? 14 : 16);
    const QColor color =
        kind_ == Kind::Chip && !isChecked() ? theme_->color(Color::Muted) : shown.color;
    paint_icon(painter, icon_, square_at({left + scaled(*theme_, 8), middle}, size), color);
    left += scaled(*theme_, kIconWidth);
  }
  if (bare_) return;
  painter.setFont(label_font());
  painter.setPen(shown.color);
  if (wraps()) {
    const QRectF page(left, 0, width() - 2 * left, height());
    painter.drawText(page, Qt::AlignVCenter | Qt::TextWordWrap, text());
    return;
  }
  const double wide = TextLayoutCache::shared().width(label_font(), text());
  painter.drawText(QRectF(left, 0, wide + 2, height()), Qt::AlignVCenter | Qt::TextSingleLine,
                   text());
  if (!opens_) return;
  const QPointF arrow(left + wide + scaled(*theme_, 12), middle);
  paint_icon(painter, Icon::Down, square_at(arrow, scaled(*theme_, 12)), shown.color);
}

// -- Switch

Switch::Switch(const Theme* theme, const QStringList& names, QWidget* parent)
    : BackgroundWidget(theme, {Color::Faint, Color::Line, kCorner}, parent) {
  auto* row = new_row(this, 0, {3, 3, 3, 3});
  auto* group = new QButtonGroup(this);
  for (const QString& name : names) {
    auto* part = new Button(theme, Button::Kind::Part, Icon::None, name, this);
    part->setCheckable(true);
    group->addButton(part, static_cast<int>(parts_.size()));
    row->addWidget(part);
    parts_.push_back(part);
  }
  setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
  connect(group, &QButtonGroup::idClicked, this, &Switch::changed);
}

void Switch::choose(int part) {
  // An exclusive group does not let its last button be unchecked.
  QButtonGroup* group = parts_.front()->group();
  group->setExclusive(false);
  for (int i = 0; i < count(); ++i) this->part(i)->setChecked(i == part);
  group->setExclusive(true);
}

int Switch::chosen() const {
  const auto on = std::ranges::find_if(parts_, [](const Button* one) { return one->isChecked(); });
  return on == parts_.end() ? -1 : static_cast<int>(on - parts_.begin());
}

}  // namespace orrery::gui
