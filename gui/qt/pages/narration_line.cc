#include "gui/qt/pages/narration_line.h"

#include <QMenu>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/refresh_coalescer.h"
#include "gui/scene/queries/labels_and_tooltips.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

constexpr int kSide = 32;  // units: pixels, as on every page
constexpr int kSign = 40;
constexpr int kLectureSide = 72;
constexpr int kMostSmaller = 20;  // lines of a menu

struct ToneSign {
  Icon icon;
  Color color;
  Color ground;
};

ToneSign sign_of(narration::Tone tone) {
  if (tone == narration::Tone::Safe) return {Icon::Check, Color::Good, Color::AddedTint};
  if (tone == narration::Tone::Lost) return {Icon::Warn, Color::Bad, Color::RemovedTint};
  return {Icon::Flag, Color::Muted, Color::Faint};
}

}  // namespace

StoryLine::StoryLine(Session* session, const Theme* theme, Form form, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      form_(form),
      sentence_(new WrappedLabel(theme, Face::Sentence, Color::Text, this)),
      reason_(new WrappedLabel(theme, Face::Body, Color::Muted, this)),
      smaller_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)),
      why_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Why?"), this)) {
  sentence_->setAccessibleName(phrase("what has just happened"));
  lay_out();
  connect(smaller_, &QAbstractButton::clicked, this, &StoryLine::show_smaller);
  connect(why_, &QAbstractButton::clicked, this, &StoryLine::why_wanted);
  new RefreshCoalescer(this, session_, {&Session::cursor_moved}, [this] { refresh(); });
  refresh();
  on_events(this, {QEvent::PaletteChange}, [this] { fit(); });
}

void StoryLine::lay_out() {
  auto* row = new QHBoxLayout(this);
  row->setSpacing(16);
  auto* words = new_column(nullptr, 4);
  words->addStretch();
  add_all(words, {sentence_, reason_});
  words->addStretch();
  row->addLayout(words, 1);
  auto* more = new_column(nullptr, 4);
  more->addStretch();
  more->addWidget(why_, 0, Qt::AlignRight);
  more->addWidget(smaller_, 0, Qt::AlignRight);
  more->addStretch();
  row->addLayout(more);
  smaller_->setVisible(form_ != Form::Large);
  why_->setVisible(form_ != Form::Large);
  fit();
}

void StoryLine::fit() {
  const int before = form_ == Form::Full ? kSide + whole(*theme_, kSign) + 16 : kLectureSide;
  const int high = is_low_ ? 6 : 16;
  layout()->setContentsMargins(before, high, kSide, high);
  const double least = is_low_ ? 64 : 100;
  setMinimumHeight(whole(*theme_, least));
}

void StoryLine::set_low(bool is_low) {
  if (is_low_ == is_low) return;
  is_low_ = is_low;
  fit();
}

void StoryLine::refresh() {
  const CursorNarration& told = session_->told();
  const QString words = q(told.telling.said.text);
  const bool is_new = words != sentence_->text();
  tone_ = told.telling.said.tone;
  sentence_->setText(words);
  const QString why = q(told.telling.said.why);
  const bool is_new_reason = has_new_reason(told);
  reason_->setText(is_new_reason ? why : QString());
  reason_->setVisible(!reason_->text().isEmpty());
  sentence_->setToolTip(why);
  smaller_->setVisible(form_ == Form::Full && told.smaller > 0);
  smaller_->set_words(Icon::None, told.smaller == 1
                                      ? phrase("after 1 minor step")
                                      : phrase("after %1 minor steps").arg(told.smaller));
  update();
  if (is_new && isVisible()) announce(sentence_);
}

// A sentence keeps its explanation for as long as it is displayed.
bool StoryLine::has_new_reason(const CursorNarration& told) {
  const narration::Sentence& said = told.telling.said;
  if (said.why.empty() || said.kind.empty()) return true;
  if (reasoned_at_ != told.position) {
    reasoned_at_ = told.position;
    is_reasoned_ = reasons_.are_new(said.kind);
  }
  return is_reasoned_;
}

// Lists the accompanying minor steps in order, each linked to its position.
void StoryLine::show_smaller() {
  auto* menu = new_popup(this);
  const std::vector<SmallerStep> smaller = session_->smaller_steps();
  for (std::size_t i = 0; i < smaller.size() && i < kMostSmaller; ++i) {
    const std::size_t at = smaller[i].position;
    menu->addAction(q(smaller[i].words), this, [this, at] { session_->jump(at); });
  }
  if (smaller.size() > kMostSmaller) {
    menu->addAction(
            phrase("and %1 more, which the Debugger view shows").arg(smaller.size() - kMostSmaller))
        ->setEnabled(false);
  }
  menu->popup(smaller_->mapToGlobal(QPoint(0, smaller_->height())));
}

void StoryLine::paint_sign(QPainter& painter) const {
  const double size = scaled(*theme_, kSign);
  const QPointF centre(kSide + size / 2, height() / 2.0);
  paint_circle(painter, centre, size / 2, theme_->color(sign_of(tone_).ground));
  paint_icon(painter, sign_of(tone_).icon, square_at(centre, size / 2),
             theme_->color(sign_of(tone_).color), 2.2);
}

void StoryLine::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  painter.fillRect(QRect(0, 0, width(), 1), theme_->color(Color::Line));
  if (form_ == Form::Full) return paint_sign(painter);
  painter.fillRect(QRect(0, 0, 16, height()), theme_->color(sign_of(tone_).color));
}

}  // namespace orrery::gui
