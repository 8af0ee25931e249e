#include "gui/qt/panels/why_panel.h"

#include <algorithm>

#include <QPainter>
#include <QScrollArea>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kWhyWide = 280;  // units: pixels at 100 %
constexpr int kNumber = 24;
constexpr int kAround = 40;  // the page's margins, and a scroll bar

}  // namespace

CauseRow::CauseRow(const Theme* theme, std::size_t number, const narration::Cause& cause,
                   bool is_now, QWidget* parent)
    : Pressable(theme, parent), number_(q(number)) {
  auto* column = new_column(this, 2, {whole(*theme, kNumber) + 20, 8, 8, 8});
  const QString step = phrase("step %1").arg(cause.position);
  auto* place = new WrappedLabel(theme, Face::LabelStrong, Color::Muted, this,
                                 is_now ? step + phrase(": what you asked about") : step);
  auto* cause_label = new WrappedLabel(theme, Face::Body, Color::Text, this, q(cause.text));
  for (Label* one : {place, cause_label}) {
    one->setAttribute(Qt::WA_TransparentForMouseEvents);
    one->setMinimumSize(1, 1);  // words wrap, and say how high they are then
    column->addWidget(one);
  }
  setText(q(cause.text));
  setAccessibleName(step + u": "_s + q(cause.text));
}

void CauseRow::set_here(bool is_here) {
  is_here_ = is_here;
  update();
}

void CauseRow::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  if (is_here_ || underMouse()) {
    paint_box(painter, rect(), 6, theme_->color(is_here_ ? Color::SelectedTint : Color::Faint));
  }
  const double side = scaled(*theme_, kNumber);
  const QRectF circle(8, 8, side, side);
  painter.setPen(QPen(theme_->color(Color::Accent), hasFocus() ? 3 : 1.5));
  painter.setBrush(theme_->color(is_here_ ? Color::Accent : Color::Card));
  painter.drawEllipse(circle);
  paint_text(painter, *theme_, {Face::LabelStrong, is_here_ ? Color::OnAccent : Color::Accent},
             circle, Qt::AlignCenter, number_);
}

WhyPanel::WhyPanel(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      text_(new WrappedLabel(theme, Face::BodyStrong, Color::Text, this)),
      what_if_title_(new Label(theme, Face::LabelStrong, Color::Muted, this, phrase("What if?"))),
      list_(new_column(nullptr, 2)),
      others_(new_column(nullptr, 6)) {
  auto* page = new QWidget;
  auto* column = new_column(page, 10, {12, 10, 8, 12});
  text_->setMinimumSize(1, 1);
  auto* conditions =
      new Button(theme, Button::Kind::Link, Icon::None, phrase("The conditions in the code"), this);
  column->addWidget(text_);
  column->addLayout(list_);
  column->addWidget(what_if_title_);
  column->addLayout(others_);
  column->addWidget(conditions, 0, Qt::AlignLeft);
  column->addStretch();
  auto* scroll = new QScrollArea(this);
  let_scroll_on_ground(*scroll, page);
  new_column(this)->addWidget(scroll);
  setFocusProxy(conditions);
  setAccessibleName(phrase("Why?"));
  connect(conditions, &QAbstractButton::clicked, this, &WhyPanel::conditions_requested);
  connect(session_, &Session::cursor_moved, this, &WhyPanel::follow);
}

void WhyPanel::ask() {
  const sim::Timeline& timeline = session_->timeline();
  answer_ = narration::why(timeline, session_->cursor_narration().position);
  run_ = session_->runs();
  branch_ = timeline.branch();
  show_answer();
  Q_EMIT changed();
}

// The explanation stays while the user moves between its causes. Any other action makes it stale.
void WhyPanel::follow() {
  if (!isVisible() || session_->is_busy()) return;
  const bool is_same_run = run_ == session_->runs() && branch_ == session_->timeline().branch();
  const bool is_cause = std::ranges::any_of(answer_.causes, [&](const narration::Cause& one) {
    return one.position == session_->position();
  });
  if (is_same_run && is_cause) return mark_here();
  ask();
}

void WhyPanel::show_answer() {
  discard_all(causes_);
  discard_all(what_if_);
  text_->setText(q(answer_.text));
  for (std::size_t i = 0; i < answer_.causes.size(); ++i) {
    const narration::Cause& cause = answer_.causes[i];
    auto* row = new CauseRow(theme_, i + 1, cause, i + 1 == answer_.causes.size(), this);
    connect(row, &QAbstractButton::clicked, this,
            [this, at = cause.position] { session_->jump(at); });
    list_->addWidget(row);
    causes_.push_back(row);
  }
  for (const narration::WhatIf& one : answer_.what_if) {
    auto* button = new Button(theme_, Button::Kind::Plain, Icon::None, q(one.question), this);
    button->set_max_width(whole(*theme_, kWhyWide) - kAround);
    connect(button, &QAbstractButton::clicked, this,
            [this, line = q(one.line)] { session_->execute(line); });
    others_->addWidget(button);
    what_if_.push_back(button);
  }
  what_if_title_->setVisible(!what_if_.empty());
  mark_here();
}

void WhyPanel::mark_here() {
  for (std::size_t i = 0; i < causes_.size(); ++i) {
    causes_[i]->set_here(answer_.causes[i].position == session_->position());
  }
}

void WhyPanel::showEvent(QShowEvent*) {
  ask();
}

void WhyPanel::hideEvent(QHideEvent*) {
  Q_EMIT changed();
}

}  // namespace orrery::gui
