#include "gui/qt/dock/panel_stack.h"

#include <algorithm>

#include <QApplication>
#include <QContextMenuEvent>
#include <QFontMetricsF>
#include <QMenu>
#include <QPainter>
#include <QToolTip>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/text_layout_cache.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/base/word_wrap.h"

namespace orrery::gui {
namespace {

constexpr double kCardCorner = 8;
constexpr double kBesideWord = 11;
constexpr double kSignSide = 24;
constexpr double kMenuButtonFrom = 320;  // narrower cards offer their menu by right click only

QString maximize_button_name(bool is_window, bool is_maximized) {
  if (is_window) return phrase("Dock");
  if (is_maximized) return phrase("Restore");
  return phrase("Maximize");
}

// The part of a card that its outline and its corners leave alone.
QRegion away_from_outline(const QRect& card) {
  constexpr int kOutline = 3;
  const int corner = static_cast<int>(kCardCorner) + kOutline;
  return QRegion(card.adjusted(corner, kOutline, -corner, -kOutline)) +
         card.adjusted(kOutline, corner, -kOutline, -corner);
}

}  // namespace

// -- CardSign

CardSign::CardSign(const Theme* theme, Icon icon, QWidget* parent)
    : Pressable(theme, parent), icon_(icon) {
  unsetCursor();
  setCheckable(icon == Icon::None);
}

void CardSign::set_icon(Icon icon) {
  icon_ = icon;
  update();
}

QSize CardSign::sizeHint() const {
  if (icon_ != Icon::None && text().isEmpty()) {
    return {whole(*theme_, kSignSide), whole(*theme_, kSignSide)};
  }
  const QFontMetricsF metrics(theme_->font(Face::LabelStrong));
  const double icon = icon_ == Icon::None ? 0 : scaled(*theme_, 14);
  return {static_cast<int>(metrics.horizontalAdvance(text()) + icon +
                           2 * scaled(*theme_, kBesideWord) + 1),
          whole(*theme_, kCardHeadHeight)};
}

void CardSign::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const bool is_lit = underMouse() || isDown();
  const bool is_sign = icon_ != Icon::None && text().isEmpty();
  const auto* card = qobject_cast<const PanelStack*>(parentWidget());
  const bool is_optional = icon_ == Icon::Window || icon_ == Icon::Menu;
  if (is_optional && card != nullptr && !card->is_in_use()) return;
  const bool is_front = isChecked() || is_alone_;
  const QColor color = theme_->color(is_front || is_lit ? Color::Text : Color::Muted);
  if (is_sign && is_lit) paint_box(painter, rect(), 6, theme_->color(Color::Faint));
  if (is_sign) {
    paint_icon(painter, icon_, square_at(QRectF(rect()).center(), scaled(*theme_, 12)), color, 1.5);
  } else {
    const double beside = scaled(*theme_, kBesideWord);
    QRectF text_rect = QRectF(rect()).adjusted(beside, 0, -beside + 1, 0);
    const QFont font = theme_->font(is_front ? Face::LabelStrong : Face::Label);
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(text_rect, Qt::AlignVCenter | Qt::TextSingleLine,
                     QFontMetricsF(font).elidedText(text(), Qt::ElideRight, text_rect.width()));
    if (icon_ != Icon::None) {
      paint_icon(painter, icon_,
                 square_at({text_rect.right() - scaled(*theme_, 5), text_rect.center().y()},
                           scaled(*theme_, 10)),
                 color);
    }
    if (isChecked() && !is_alone_) {
      const double thick = scaled(*theme_, 3);
      painter.fillRect(QRectF(text_rect.left(), height() - thick, text_rect.width(), thick),
                       theme_->color(Color::Frame));
    }
  }
  if (!hasFocus()) return;
  paint_box(painter, inside_of(this, 2), 6, Qt::NoBrush, QPen(theme_->color(Color::Accent), 2));
}

void CardSign::mousePressEvent(QMouseEvent* event) {
  pressed_at_ = event->globalPosition().toPoint();
  is_dragged_ = false;
  QAbstractButton::mousePressEvent(event);
}

void CardSign::mouseMoveEvent(QMouseEvent* event) {
  const QPoint at = event->globalPosition().toPoint();
  const bool is_held = (event->buttons() & Qt::LeftButton) != 0 && isCheckable();
  const bool is_far = (at - pressed_at_).manhattanLength() >= QApplication::startDragDistance();
  is_dragged_ = is_dragged_ || (is_held && is_far);
  if (!is_dragged_) return QAbstractButton::mouseMoveEvent(event);
  setDown(false);
  Q_EMIT dragged(at);
}

void CardSign::mouseReleaseEvent(QMouseEvent* event) {
  if (!is_dragged_) return QAbstractButton::mouseReleaseEvent(event);
  is_dragged_ = false;
  Q_EMIT dropped(event->globalPosition().toPoint());
}

void CardSign::mouseDoubleClickEvent(QMouseEvent* event) {
  if (isCheckable()) {
    Q_EMIT pressed_twice();
  } else {
    QAbstractButton::mouseDoubleClickEvent(event);
  }
}

// -- PanelStack

PanelStack::PanelStack(const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      more_(new CardSign(theme, Icon::Down, this)),
      link_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      maximize_(new CardSign(theme, Icon::Window, this)),
      menu_(new CardSign(theme, Icon::Menu, this)),
      close_(new CardSign(theme, Icon::Cross, this)) {
  link_->set_compact(true);
  close_->setAccessibleName(phrase("Close"));
  close_->setToolTip(phrase("Close this panel. View > Panels opens it again."));
  menu_->setAccessibleName(phrase("Panel menu"));
  menu_->setToolTip(phrase("Float, close or add a panel"));
  const auto below = [](const QWidget* button) {
    return button->mapToGlobal(QPoint(0, button->height()));
  };
  connect(more_, &QAbstractButton::clicked, this, &PanelStack::show_hidden_tabs);
  connect(link_, &QAbstractButton::clicked, this,
          [this, below] { Q_EMIT link_clicked(front_, below(link_)); });
  connect(maximize_, &QAbstractButton::clicked, this, [this] { Q_EMIT maximize_toggled(front_); });
  connect(menu_, &QAbstractButton::clicked, this,
          [this, below] { Q_EMIT menu_requested(front_, below(menu_)); });
  connect(close_, &QAbstractButton::clicked, this, [this] { Q_EMIT closed(front_); });
  on_events(this, {QEvent::Resize}, [this] { lay_out(); });
  const auto show_buttons = [this] {
    maximize_->update();
    menu_->update();
  };
  on_events(this, {QEvent::Enter, QEvent::Leave}, show_buttons);
  connect(qApp, &QApplication::focusChanged, this, show_buttons);
}

bool PanelStack::is_in_use() const {
  if (underMouse()) return true;
  if (const auto* picture = qobject_cast<const PicturePanel*>(content_.data());
      picture != nullptr && picture->hasFocus())
    return !picture->is_at_rest();
  return isAncestorOf(QApplication::focusWidget());
}

void PanelStack::set_framed(bool is_framed) {
  if (std::exchange(is_framed_, is_framed) != is_framed)
    update(QRegion(rect()) - away_from_outline(rect()));
}

CardSign* PanelStack::make_tab() {
  auto* tab = new CardSign(theme_, Icon::None, this);
  const auto panel = [this, place = static_cast<qsizetype>(tabs_.size())] {
    return names_.value(place);
  };
  connect(tab, &QAbstractButton::clicked, this, [this, panel] { Q_EMIT chosen(panel()); });
  connect(tab, &CardSign::pressed_twice, this, [this, panel] { Q_EMIT maximize_toggled(panel()); });
  connect(tab, &CardSign::dragged, this,
          [this, panel](QPoint place) { Q_EMIT dragged(panel(), place); });
  connect(tab, &CardSign::dropped, this,
          [this, panel](QPoint place) { Q_EMIT dropped(panel(), place); });
  return tab;
}

void PanelStack::show_stack(const Area& stack, const std::map<QString, PanelFace>& panels,
                            bool is_maximized, const QStringList& previewed) {
  names_ = panels_ = stack.panels;
  front_ = stack.front;
  names_.removeIf([&](const QString& name) { return name != front_ && previewed.contains(name); });
  while (tabs_.size() < static_cast<std::size_t>(names_.size())) tabs_.push_back(make_tab());
  const bool is_alone = names_.size() == 1;
  for (std::size_t i = 0; i < tabs_.size(); ++i) {
    const QString name = names_.value(static_cast<qsizetype>(i));
    if (name.isEmpty()) continue;
    const PanelFace& face = panels.at(name);
    tabs_[i]->setText(face.title);
    tabs_[i]->setAccessibleName(face.title);
    tabs_[i]->set_alone(is_alone);
    tabs_[i]->setChecked(name == front_);
  }
  for (const QString& name : stack.panels) {
    QWidget* widget = panels.at(name).widget;
    if (widget == nullptr) continue;
    if (widget->parentWidget() != this) widget->setParent(this);
    if (name != front_) widget->hide();
  }
  const PanelFace& front = panels.at(front_);
  content_ = front.widget;
  subtitle_ = front.subtitle;
  header_link_ = front.link;
  is_sidebar_ = front.is_sidebar;
  setWindowTitle(front.title);
  const QString action = maximize_button_name(isWindow(), is_maximized);
  maximize_->set_icon(is_maximized ? Icon::Panels : Icon::Window);
  maximize_->setAccessibleName(action);
  maximize_->setToolTip(action);
  lay_out();
  if (content_ != nullptr) content_->setVisible(isWindow() || height() > head_height());
}

// Subtitles change at every step, so a new subtitle alone repaints nothing but itself.
void PanelStack::show_header(const PanelFace& front) {
  const bool is_same_layout =
      header_link_ == front.link && subtitle_.isEmpty() == front.subtitle.isEmpty();
  subtitle_ = front.subtitle;
  header_link_ = front.link;
  is_same_layout ? update(away_from_outline(rect()) & subtitle_at_) : lay_out();
}

int PanelStack::head_height() const {
  return whole(*theme_, kCardHeadHeight);
}

CardSign* PanelStack::tab(const QString& panel) const {
  const qsizetype at = names_.indexOf(panel);
  if (at < 0 || tabs_[static_cast<std::size_t>(at)]->isHidden()) return nullptr;
  return tabs_[static_cast<std::size_t>(at)];
}

QString PanelStack::tab_at(QPoint place) const {
  for (const QString& name : names_) {
    const CardSign* one = tab(name);
    if (one != nullptr && one->geometry().contains(place)) return name;
  }
  return {};
}

// Places the icon buttons and the link from the right, then the tabs; the subtitle gets the rest.
void PanelStack::lay_out() {
  if (names_.isEmpty()) return;
  // Another card may have taken the panel already.
  if (content_ != nullptr && content_->parentWidget() != this) content_ = nullptr;
  const int high = head_height();
  const int side = maximize_->sizeHint().width();
  int right = width() - whole(*theme_, 5);
  close_->setVisible(is_sidebar_);
  maximize_->show();
  menu_->setVisible(!is_sidebar_ && width() >= scaled(*theme_, kMenuButtonFrom));
  for (CardSign* sign : {close_, maximize_, menu_}) {
    if (sign->isHidden()) continue;
    right -= side;
    sign->setGeometry(right, (high - side) / 2, side, side);
  }
  const int left = whole(*theme_, 12 - kBesideWord);
  const int front = tabs_[static_cast<std::size_t>(names_.indexOf(front_))]->sizeHint().width();
  right = place_link(left + front, right);
  const int tabs_end = place_tabs(left, right);
  link_->raise();
  subtitle_at_ = QRect(tabs_end, 0, std::max(0, right - tabs_end - 4), high);
  if (header_link_.completes_title && names_.size() == 1 && !link_->isHidden()) {
    link_->move(tabs_end, link_->y());
    subtitle_at_.moveLeft(link_->geometry().right() + 4);
  }
  if (content_ != nullptr) {
    content_->setGeometry(2, high, width() - 4, height() - high - whole(*theme_, 6));
  }
  update();
}

// Shows the longest text that fits between `left` and `right`, and returns the link's left edge.
int PanelStack::place_link(int left, int right) {
  link_->set_opens(header_link_.opens_menu);
  link_->set_color(header_link_.color);
  link_->setToolTip(header_link_.text);
  for (const QString& text : {header_link_.text, header_link_.short_text}) {
    link_->set_label(Icon::None, text);
    const QSize size = link_->sizeHint();
    if (text.isEmpty() || left + size.width() > right) continue;
    link_->setGeometry({QPoint(right - size.width(), (head_height() - size.height()) / 2), size});
    link_->show();
    return link_->x();
  }
  link_->hide();
  return right;
}

// The front tab always gets a place. Returns the right edge of the tabs.
int PanelStack::place_tabs(int from, int to) {
  const auto front = static_cast<std::size_t>(names_.indexOf(front_));
  const auto count = static_cast<std::size_t>(names_.size());
  const auto wide = [this](std::size_t i) { return tabs_[i]->sizeHint().width(); };
  int all = 0;
  for (std::size_t i = 0; i < count; ++i) all += wide(i);
  const bool fits_all = from + all <= to;
  more_->setText(phrase("%1 more").arg(count));
  // In a tight header the overflow button is only an arrow, so that the front tab keeps its title.
  const bool is_tight = !fits_all && from + wide(front) + more_->sizeHint().width() > to;
  if (is_tight) more_->setText({});
  const int end = fits_all ? to : to - more_->sizeHint().width();
  int left = from;
  std::size_t hidden = 0;
  for (std::size_t i = 0; i < tabs_.size(); ++i) {
    const int kept = i < front ? wide(front) : 0;
    const bool is_seen = i == front || (i < count && left + wide(i) + kept <= end);
    tabs_[i]->setVisible(is_seen);
    if (i < count && !is_seen) ++hidden;
    if (!is_seen) continue;
    const int width = std::min(wide(i), std::max(0, (count == 1 ? to : end) - left));
    tabs_[i]->setGeometry(left, 0, width, head_height());
    left += width;
  }
  more_->setVisible(hidden > 0);
  if (hidden == 0) return left;
  const QString label = phrase("%1 more").arg(hidden);
  more_->setAccessibleName(label);
  if (!is_tight) more_->setText(label);
  more_->setGeometry(left, 0, std::min(more_->sizeHint().width(), to - left), head_height());
  return more_->geometry().right();
}

void PanelStack::show_hidden_tabs() {
  auto* menu = new_popup(this);
  for (const QString& name : names_) {
    if (tab(name) != nullptr) continue;
    const QString title = tabs_[static_cast<std::size_t>(names_.indexOf(name))]->text();
    menu->addAction(title, this, [this, name] { Q_EMIT chosen(name); });
  }
  menu->popup(more_->mapToGlobal(QPoint(0, more_->height())));
}

void PanelStack::paintEvent(QPaintEvent* event) {
  QPainter painter(this);
  // Qt rasterizes the whole rounded card, however little of it is exposed.
  if ((event->region() - away_from_outline(rect())).isEmpty()) {
    painter.fillRect(event->rect(), theme_->color(Color::Card));
  } else {
    const double pen = is_framed_ ? 2 : 1;
    paint_box(painter, inside_of(this, pen / 2), isWindow() ? 0 : kCardCorner,
              theme_->color(Color::Card),
              QPen(theme_->color(is_framed_ ? Color::Text : Color::Line), pen));
  }

  const auto [lines, face] = scene::fit_subtitle(
      font_measurer(theme_->scale()), subtitle_.toStdString(), Face::Dense, subtitle_at_.width());
  const double pitch = scaled(*theme_, 12);
  QRectF at = QRectF(subtitle_at_).translated(0, lines.size() > 1 ? -pitch / 2 : 0);
  painter.setFont(theme_->font(face));
  painter.setPen(theme_->color(Color::Muted));
  for (const std::string& line : lines) {
    TextLayoutCache::shared().draw(painter, at, Qt::AlignVCenter, Qt::ElideRight, q(line));
    at.translate(0, pitch);
  }
}

// A narrow header leaves out some of its subtitle.
bool PanelStack::event(QEvent* event) {
  const auto* help = event->type() == QEvent::ToolTip ? static_cast<QHelpEvent*>(event) : nullptr;
  if (help == nullptr || help->y() >= head_height()) return QWidget::event(event);
  QToolTip::showText(help->globalPos(), subtitle_, this);
  return true;
}

void PanelStack::contextMenuEvent(QContextMenuEvent* event) {
  const bool is_head = event->pos().y() < head_height();
  if (!is_head) return QWidget::contextMenuEvent(event);
  const QString panel = tab_at(event->pos());
  Q_EMIT menu_requested(panel.isEmpty() ? front_ : panel, event->globalPos());
}

// Closing a floating window closes its panel.
void PanelStack::closeEvent(QCloseEvent* event) {
  if (isWindow()) Q_EMIT closed(front_);
  QWidget::closeEvent(event);
}

}  // namespace orrery::gui
