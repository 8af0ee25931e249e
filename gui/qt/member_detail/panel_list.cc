#include "gui/qt/member_detail/panel_list.h"

#include <algorithm>

#include <QFontMetricsF>
#include <QPainter>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/member_detail/detail_panel_catalog.h"
#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/base/panel_help.h"

namespace orrery::gui {
namespace {

constexpr double kCardPad = 14;
constexpr double kBetweenCards = 8;
constexpr double kLeast = 260;  // width of a card

}  // namespace

PanelCard::PanelCard(const Theme* theme, const QString& title, const QString& shows,
                     QWidget* parent)
    : Card(theme, parent), shows_(shows) {
  setText(title);
  setAccessibleName(title);
  setAccessibleDescription(shows);
}

double PanelCard::height_at(double width) const {
  const QFontMetricsF metrics(theme_->font(Face::Label));
  const double inner = width - 2 * scaled(*theme_, kCardPad);
  const QRectF words = metrics.boundingRect(QRectF(0, 0, inner, 1e6), Qt::TextWordWrap, shows_);
  return font_measurer(theme_->scale()).height(Face::BodyStrong) + words.height() +
         scaled(*theme_, 18);
}

void PanelCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_frame(painter, Color::Card);
  const double pad = scaled(*theme_, kCardPad);
  const double title = font_measurer(theme_->scale()).height(Face::BodyStrong);
  const QRectF inner = QRectF(rect()).adjusted(pad, scaled(*theme_, 8), -pad, 0);
  paint_text(painter, *theme_, {Face::BodyStrong, Color::Text},
             QRectF(inner.topLeft(), QSizeF(inner.width(), title)), Qt::AlignVCenter, text());
  paint_text(painter, *theme_, {Face::Label, Color::Muted}, inner.adjusted(0, title + 2, 0, 0),
             Qt::TextWordWrap, shows_);
}

PanelList::PanelList(Session* session, const Theme* theme, QWidget* parent)
    : QScrollArea(parent), theme_(theme), ground_(new QWidget(this)) {
  setFrameShape(QFrame::NoFrame);
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setWidget(ground_);
  viewport()->setAutoFillBackground(false);
  ground_->setAutoFillBackground(false);
  for (const InsidePanel& row : all_panels()) {
    auto* card = new PanelCard(theme, phrase(row.title), q(part_words(row.name)), ground_);
    connect(card, &QAbstractButton::clicked, session, [session, name = q(row.name)] {
      session->take({.words = {}, .look = name.toStdString()});
    });
    cards_.push_back(card);
  }
}

// Fits as many cards per row as possible, with equal heights in each row.
void PanelList::lay_out() {
  const double width = viewport()->width();
  const double gap = scaled(*theme_, kBetweenCards);
  const auto columns = std::max<std::size_t>(
      1, static_cast<std::size_t>((width + gap) / scaled(*theme_, kLeast + kBetweenCards)));
  const double each =
      (width - gap * static_cast<double>(columns - 1)) / static_cast<double>(columns);
  double y = 0;
  for (std::size_t i = 0; i < cards_.size(); i += columns) {
    const std::size_t end = std::min(i + columns, cards_.size());
    double high = 0;
    for (std::size_t c = i; c < end; ++c) high = std::max(high, cards_[c]->height_at(each));
    for (std::size_t c = i; c < end; ++c) {
      const double x = static_cast<double>(c - i) * (each + gap);
      cards_[c]->setGeometry(QRectF(x, y, each, high).toRect());
    }
    y += high + gap;
  }
  ground_->resize(static_cast<int>(width), static_cast<int>(y));
}

void PanelList::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  lay_out();
}

void PanelList::changeEvent(QEvent* event) {
  QScrollArea::changeEvent(event);
  if (is_new_look(event)) lay_out();
}

}  // namespace orrery::gui
