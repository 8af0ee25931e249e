#include "gui/qt/start_page/cards.h"

#include <algorithm>
#include <cmath>

#include <QFileInfo>
#include <QFontMetricsF>
#include <QKeyEvent>
#include <QPainter>

#include "gui/qt/controls/label.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

namespace {

constexpr qsizetype kFilesShown = 3;
constexpr double kTextLeft = 84;  // of an invitation, behind its icon
constexpr double kLabWidth = 220;
constexpr double kLabName = 30;  // from a lab's edge to its name
constexpr double kLabSide = 4;
constexpr double kLabFoot = 8;  // a lab's height without its name

// Returns the size of the text when it is wrapped to this width.
QSizeF wrapped(const Theme& theme, Face face, const QString& text, double width) {
  const QRectF bounds(0, 0, width, 10'000);
  return QFontMetricsF(theme.font(face)).boundingRect(bounds, Qt::TextWordWrap, text).size();
}

void paint_disc(QPainter& painter, const Theme& theme, Icon icon, double middle, bool first) {
  const QPointF centre(scaled(theme, 44), middle);
  paint_circle(painter, centre, scaled(theme, 22),
               theme.color(first ? Color::OnAccent : Color::SelectedTint));
  paint_icon(painter, icon, square_at(centre, scaled(theme, 18)), theme.color(Color::Accent));
}

}  // namespace

void Card::focusInEvent(QFocusEvent* event) {
  const Qt::FocusReason reason = event->reason();
  if (reason != Qt::ActiveWindowFocusReason) {
    by_key_ = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
  }
  update();
  QAbstractButton::focusInEvent(event);
}

void Card::focusOutEvent(QFocusEvent* event) {
  update();
  QAbstractButton::focusOutEvent(event);
}

bool Card::is_marked() const {
  return (hasFocus() && by_key_) || underMouse() || isDown();
}

void Card::paint_frame(QPainter& painter, Color fill) {
  const bool marked = is_marked();
  const bool filled = fill != Color::Card;
  paint_box(painter, inside_of(this, 1), 10, theme_->color(fill),
            QPen(theme_->color(marked   ? (filled ? Color::Text : Color::Accent)
                               : filled ? fill
                                        : Color::Line),
                 marked ? 2 : 1));
}

// -- Invitation

StartCard::StartCard(const Theme* theme, Icon icon, bool first, QWidget* parent)
    : Card(theme, parent), icon_(icon), first_(first) {
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void StartCard::set_text(const QString& title, const QString& more) {
  setText(title);
  more_ = more;
  setAccessibleName(title);
  setAccessibleDescription(more);
  updateGeometry();
  update();
}

QSizeF StartCard::text_size(double width) const {
  const double available_width = width - scaled(*theme_, kTextLeft) - scaled(*theme_, 14);
  const QSizeF title = wrapped(*theme_, Face::Name, text(), available_width);
  const QSizeF below = wrapped(*theme_, Face::Body, more_, available_width);
  return {std::max(title.width(), below.width()), title.height() + below.height() + 4};
}

QSize StartCard::sizeHint() const {
  return {whole(*theme_, 384), minimumSizeHint().height()};
}

QSize StartCard::minimumSizeHint() const {
  const double width = scaled(*theme_, 300);
  const double height =
      std::max(text_size(width).height() + scaled(*theme_, 24), scaled(*theme_, 68));
  return {static_cast<int>(width), static_cast<int>(height)};
}

void StartCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_frame(painter, first_ ? Color::Accent : Color::Card);
  paint_disc(painter, *theme_, icon_, height() / 2.0, first_);
  const double left = scaled(*theme_, kTextLeft);
  const double wide = width() - left - scaled(*theme_, 14);
  const double title = wrapped(*theme_, Face::Name, text(), wide).height();
  const double top = (height() - text_size(width()).height()) / 2;
  paint_text(painter, *theme_, {Face::Name, first_ ? Color::OnAccent : Color::Text},
             QRectF(left, top, wide, title + 2), Qt::TextWordWrap, text());
  paint_text(painter, *theme_, {Face::Body, first_ ? Color::OnAccent : Color::Muted},
             QRectF(left, top + title + 4, wide, height()), Qt::TextWordWrap, more_);
}

// -- RecentCard

RecentCard::RecentCard(const Theme* theme, QWidget* parent)
    : BackgroundWidget(theme, kBoard, parent),
      column_(new QVBoxLayout(this)),
      new_cluster_(
          new Button(theme, Button::Kind::Link, Icon::None, phrase("Explore a cluster"), this)) {
  column_->setSpacing(0);
  auto* head = new QHBoxLayout;
  auto* title = new Label(theme, Face::Name, Color::Text, this, phrase("Recent"));
  title->setIndent(4);
  head->addWidget(title, 1);
  head->addWidget(new_cluster_);
  column_->addStretch();
  column_->addLayout(head);
  column_->addStretch();
  connect(new_cluster_, &QAbstractButton::clicked, this, &RecentCard::cluster_chosen);
}

void RecentCard::show_files(const QStringList& files) {
  column_->setContentsMargins(whole(*theme_, kTextLeft) - 4, 10, 10, 10);
  for (Button* old : files_) delete old;
  files_.clear();
  const QFontMetricsF metrics(theme_->font(Face::BodyMedium));
  for (const QString& path : files.mid(0, kFilesShown)) {
    const QString name =
        metrics.elidedText(QFileInfo(path).fileName(), Qt::ElideMiddle, scaled(*theme_, 190));
    auto* file = new Button(theme_, Button::Kind::Link, Icon::None, name, this);
    file->setToolTip(path);
    file->setAccessibleName(path);
    // Above the last stretch.
    column_->insertWidget(column_->count() - 1, file, 0, Qt::AlignLeft);
    connect(file, &QAbstractButton::clicked, this, [this, path] { Q_EMIT chosen(path); });
    files_.push_back(file);
  }
}

void RecentCard::paintEvent(QPaintEvent* event) {
  BackgroundWidget::paintEvent(event);
  QPainter painter(this);
  paint_disc(painter, *theme_, Icon::Clock, height() / 2.0, false);
}

// -- LabCard

LabCard::LabCard(const Theme* theme, LabCardText content, QWidget* parent)
    : Card(theme, parent), content_(std::move(content)) {
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Minimum);
  setText(content_.name);
  setAccessibleName(phrase("Lab %1: %2").arg(content_.number).arg(content_.name));
  show_done(content_.done);
}

void LabCard::show_done(std::size_t parts) {
  content_.done = std::min(parts, content_.parts);
  const QString done = phrase("%1 of %2 parts done").arg(content_.done).arg(content_.parts);
  QString about =
      content_.duration.isEmpty() ? done : phrase("%1, %2").arg(content_.duration, done);
  QStringList needs;
  for (const int number : content_.needs) needs.push_back(phrase("lab %1").arg(number));
  if (!needs.isEmpty()) about = phrase("%1. Take first: %2").arg(about, needs.join(u", "));
  setAccessibleDescription(about);
  setToolTip(about);
  update();
}

QSize LabCard::sizeHint() const {
  const int width = whole(*theme_, kLabWidth);
  return {width, heightForWidth(width)};
}

QSize LabCard::minimumSizeHint() const {
  const int least = whole(*theme_, kLabWidth);
  return {least, heightForWidth(std::max(least, width()))};
}

// A long name goes on in a second line.
int LabCard::heightForWidth(int width) const {
  const double available_width = width - scaled(*theme_, kLabName) - kLabSide;
  const double name = wrapped(*theme_, Face::Dense, content_.name, available_width).height();
  return static_cast<int>(std::ceil(name + scaled(*theme_, kLabFoot)));
}

void LabCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  if (is_marked()) paint_frame(painter, Color::Card);
  const double left = scaled(*theme_, kLabName);
  const double top = scaled(*theme_, 2);
  const double available_width = width() - left - kLabSide;
  const double line = font_measurer(theme_->scale()).height(Face::Dense);
  paint_text(painter, *theme_, {Face::DenseStrong, Color::Accent},
             QRectF(0, top, left - scaled(*theme_, 8), line), Qt::AlignRight,
             QString::number(content_.number));
  paint_text(painter, *theme_, {Face::Dense, Color::Text},
             QRectF(left, top, available_width, height()), Qt::TextWordWrap, content_.name);
  paint_parts(painter,
              QRectF(left, height() - scaled(*theme_, 5), available_width, scaled(*theme_, 3)));
}

void LabCard::paint_parts(QPainter& painter, const QRectF& bounds) const {
  const double gap = 4;
  const double wide = scaled(*theme_, 20);
  for (std::size_t i = 0; i < content_.parts; ++i) {
    const bool done = i < content_.done;
    const double x = bounds.left() + static_cast<double>(i) * (wide + gap);
    paint_box(painter, QRectF(x, bounds.top(), wide, bounds.height()), 2,
              theme_->color(done ? Color::Good : Color::Line), QPen(Qt::NoPen));
  }
}

}  // namespace orrery::gui
