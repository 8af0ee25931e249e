#include "gui/qt/controls/notice_bar.h"

#include <algorithm>
#include <utility>

#include <QMessageBox>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

NoticeBar::NoticeBar(const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      message_label_(new Label(theme, Face::Body, Color::Text, this)),
      more_(new Button(theme, Button::Kind::Link, Icon::None, phrase("Read all"), this)),
      act_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      close_(
          new Button(theme, Button::Kind::Link, Icon::Cross, phrase("Close this message"), this)) {
  auto* row = new_row(this, 8, {18, 0, 8, 0});
  row->addWidget(message_label_, 1);
  add_all(row, {more_, act_, close_});
  message_label_->setMinimumWidth(1);
  close_->set_bare(true);
  connect(more_, &QAbstractButton::clicked, this, [this] {
    auto* whole =
        new QMessageBox(QMessageBox::NoIcon, phrase("Orrery"), text(), QMessageBox::Ok, window());
    whole->setAttribute(Qt::WA_DeleteOnClose);
    whole->setTextFormat(Qt::PlainText);
    whole->open();
  });
  connect(act_, &QAbstractButton::clicked, this, [this] {
    if (notices_.empty()) return;
    const Notice chosen = notices_.back();
    dismiss(chosen.topic);
    if (chosen.on_act) chosen.on_act();
  });
  connect(close_, &QAbstractButton::clicked, this, [this] {
    if (!notices_.empty()) dismiss(notices_.back().topic);
  });
  hide();
  on_events(this, {QEvent::Resize, QEvent::PaletteChange}, [this] { fit(); });
}

void NoticeBar::show_notice(Notice notice) {
  std::erase_if(notices_, [&](const Notice& one) { return one.topic == notice.topic; });
  notices_.push_back(std::move(notice));
  std::ranges::stable_sort(notices_, {}, &Notice::topic);
  show_first();
}

void NoticeBar::complain(const Error& error, const QString& before) {
  show_notice({.topic = Notice::Topic::Error, .message = before + q(error.detail)});
}

void NoticeBar::dismiss(Notice::Topic topic) {
  if (std::erase_if(notices_, [&](const Notice& one) { return one.topic == topic; }) > 0) {
    show_first();
  }
}

void NoticeBar::stand_in(QWidget* place, const QRect& area) {
  if (parentWidget() != place) setParent(place);
  setGeometry(area);
  setVisible(!notices_.empty());
  raise();
}

void NoticeBar::fit() {
  const QString all = text().replace(u'\n', u' ');
  more_->hide();
  const auto available_width = [this] { return message_label_->width() - 2; };
  layout()->activate();
  const auto shown = [&] {
    return message_label_->fontMetrics().elidedText(all, Qt::ElideRight, available_width());
  };
  if (shown() != all) {
    more_->show();
    layout()->activate();
  }
  message_label_->setText(shown());
  message_label_->setToolTip(message_label_->text() == all ? QString() : text());
}

void NoticeBar::show_first() {
  setVisible(!notices_.empty());
  if (notices_.empty()) {
    announced_.clear();
    return;
  }
  const Notice& first = notices_.back();
  const bool is_new = std::exchange(announced_, first.message) != first.message;
  message_label_->setAccessibleName(first.message);
  act_->setVisible(!first.act.isEmpty());
  act_->set_label(Icon::None, first.act);
  fit();
  update();
  if (is_new) announce(message_label_);
}

void NoticeBar::paintEvent(QPaintEvent*) {
  if (notices_.empty()) return;
  QPainter painter(this);
  const bool bad = notices_.back().topic == Notice::Topic::Error;
  painter.fillRect(rect(), theme_->color(bad ? Color::RemovedTint : Color::ChangedTint));
  painter.fillRect(QRect(0, 0, 6, height()), theme_->color(bad ? Color::Bad : Color::Muted));
  painter.fillRect(QRect(0, height() - 1, width(), 1), theme_->color(Color::Line));
}

}  // namespace orrery::gui
