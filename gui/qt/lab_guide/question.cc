#include "gui/qt/lab_guide/question.h"

#include <algorithm>

#include <QApplication>
#include <QFontMetricsF>
#include <QKeyEvent>
#include <QPainter>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/guide_controls.h"

namespace orrery::gui {
namespace {

constexpr double kLetterWidth = 32;  // units: pixels at 100 %

Color edge_of(Choosable::Mark mark) {
  if (mark == Choosable::Mark::Taken) return Color::Accent;
  if (mark == Choosable::Mark::Right) return Color::Good;
  return mark == Choosable::Mark::Incorrect ? Color::Bad : Color::Line;
}

Color ground_of(Choosable::Mark mark) {
  if (mark == Choosable::Mark::Taken) return Color::SelectedTint;
  if (mark == Choosable::Mark::Right) return Color::AddedTint;
  return mark == Choosable::Mark::Incorrect ? Color::RemovedTint : Color::Card;
}

QString letter_of(std::uint32_t choice) {
  return QChar(static_cast<char16_t>(u'A' + choice - 1));
}

// The mark of a choice once the student has answered. While the answer plays, the right choice stays hidden.
Choosable::Mark choice_mark(bool is_taken, bool is_right, bool is_revealing) {
  using Mark = Choosable::Mark;
  if (is_revealing) return is_taken ? Mark::Taken : Mark::Other;
  if (is_right) return Mark::Right;
  return is_taken ? Mark::Incorrect : Mark::Other;
}

QString question_heading(bool is_open, bool is_revealing) {
  if (is_open) return phrase("What do you expect?");
  if (is_revealing) return phrase("Watch what happens");
  return phrase("Answer");
}

QString how_to_answer(const std::string& malformed, bool is_typed) {
  if (!malformed.empty()) return with_capital(q(malformed)) + u'.';
  if (is_typed) return phrase("Type your prediction and press Enter.");
  return phrase("Click a choice or use Down and Enter.");
}

}  // namespace

// -- Choosable

Choosable::Choosable(const Theme* theme, int number, const QString& label, QWidget* parent)
    : Pressable(theme, parent), letter_(letter_of(static_cast<std::uint32_t>(number) + 1)) {
  setText(without_marks(label));
  setAccessibleName(letter_ + QStringLiteral(": ") + text());
  QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  policy.setHeightForWidth(true);
  setSizePolicy(policy);
}

void Choosable::set_mark(Mark mark) {
  mark_ = mark;
  setEnabled(mark == Mark::Open);
  update();
}

QRectF Choosable::text_area(int width) const {
  const double left = scaled(*theme_, kLetterWidth);
  const bool has_sign = mark_ == Mark::Right || mark_ == Mark::Incorrect;
  const double right = has_sign ? scaled(*theme_, 28) : 4;
  const QRectF bounds(left, 0, std::max(40.0, width - left - right), 10'000);
  return QFontMetricsF(theme_->font(Face::Body)).boundingRect(bounds, Qt::TextWordWrap, text());
}

int Choosable::heightForWidth(int width) const {
  return std::max(whole(*theme_, 30),
                  static_cast<int>(text_area(width).height()) + whole(*theme_, 8));
}

void Choosable::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const bool focused = hasFocus() || (underMouse() && isEnabled());
  paint_box(painter, inside_of(this, 1), 8,
            theme_->color(isDown() ? Color::SelectedTint : ground_of(mark_)),
            QPen(theme_->color(focused ? Color::Accent : edge_of(mark_)), focused ? 2 : 1));
  const double middle = height() / 2.0;
  paint_key(painter, *theme_, {scaled(*theme_, 26), middle}, letter_, theme_->color(Color::Muted));
  QRectF text_rect = text_area(width());
  text_rect.moveTop(middle - text_rect.height() / 2);
  text_rect.setWidth(text_rect.width() + 1);  // measured to the pixel
  paint_text(painter, *theme_, {Face::Body, mark_ == Mark::Other ? Color::Muted : Color::Text},
             text_rect, Qt::TextWordWrap, text());
  if (mark_ != Mark::Right && mark_ != Mark::Incorrect) return;
  const QPointF sign(width() - scaled(*theme_, 16), middle);
  paint_icon(painter, mark_ == Mark::Right ? Icon::Check : Icon::Cross,
             square_at(sign, scaled(*theme_, 14)), theme_->color(edge_of(mark_)), 2);
}

// -- Question

QuestionCard::QuestionCard(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      column_(new_column(this, 4, {6, 6, 6, 6})),
      head_(new WrappedLabel(theme, Face::LabelStrong, Color::Muted, this)),
      text_label_(new MarkedLabel(theme, Face::BodyStrong, Color::Text, this)),
      below_(new MarkedLabel(theme, Face::Label, Color::Muted, this)),
      typed_(new QLineEdit(this)),
      skip_(new Button(theme, Button::Kind::Link, Icon::None, {}, this)) {
  column_->addWidget(head_);
  column_->addWidget(text_label_);
  column_->addWidget(typed_);
  column_->addWidget(below_);
  column_->addWidget(skip_, 0, Qt::AlignLeft);
  typed_->setAccessibleName(phrase("your answer"));
  connect(typed_, &QLineEdit::returnPressed, this,
          [this] { session_->answer_lab_with_text(typed_->text()); });
  connect(skip_, &QAbstractButton::clicked, this, [this] { session_->lab_player().answer_lab(0); });
  setFocusPolicy(Qt::StrongFocus);
  hide();
}

// The student may skip the question, and is told what that costs.
void QuestionCard::show_skip(bool is_open) {
  skip_->set_label(Icon::None, q(guide_controls(session_->lab()).skip_question));
  skip_->setVisible(is_open);
}

void QuestionCard::make_choices(const script::Ask& ask) {
  discard_all(choices_);
  for (std::size_t i = 0; i < ask.choices.size(); ++i) {
    auto* one = new Choosable(theme_, static_cast<int>(i), q(ask.choices[i]), this);
    connect(one, &QAbstractButton::clicked, this,
            [this, i] { session_->lab_player().answer_lab(static_cast<std::uint32_t>(i + 1)); });
    column_->insertWidget(column_->indexOf(below_), one);
    choices_.push_back(one);
  }
}

void QuestionCard::show_ask(const script::Ask& ask) {
  text_label_->say(q(ask.question));
  if (question_ != ask) {
    make_choices(ask);
    typed_->clear();
    typed_->setVisible(ask.choices.empty());
    setFocusProxy(ask.choices.empty() ? typed_ : nullptr);
  }
  question_ = ask;
}

void QuestionCard::refresh(const AnswerReveal& proof) {
  using Mark = Choosable::Mark;
  const OpenLab& lab = session_->lab();
  const bool is_proven_now = proof.is_playing() && proof.answered();
  const bool is_next = lab.question && !proof.is_playing();
  setVisible(is_proven_now || is_next);
  if (!is_proven_now && !is_next) {
    question_.reset();
    return;
  }
  const script::Ask ask = is_proven_now ? proof.answered()->ask : *lab.question;
  const std::uint32_t taken = is_proven_now ? proof.answered()->answer : lab.answer.value_or(0);
  show_ask(ask);
  const bool is_open = lab.waits_for_answer() && !is_proven_now;
  for (std::size_t i = 0; i < choices_.size(); ++i) {
    const Mark mark = choice_mark(i + 1 == taken, i + 1 == ask.right, is_proven_now);
    choices_[i]->set_mark(is_open ? Mark::Open : mark);
  }
  show_prompts(ask, is_open, is_proven_now);
}

void QuestionCard::show_prompts(const script::Ask& ask, bool is_open, bool is_revealing) {
  head_->setText(question_heading(is_open, is_revealing));
  typed_->setEnabled(is_open);
  show_skip(is_open);
  const std::string& malformed = session_->lab().malformed;
  below_->set_color(is_open && !malformed.empty() ? Color::Bad : Color::Muted);
  const QString how = how_to_answer(malformed, choices_.empty());
  if (is_open) {
    below_->say(how);
  } else if (is_revealing) {
    below_->say(phrase("Press any key to skip ahead."));
  } else {
    below_->say(q(ask.explanation));
  }
  below_->set_face(is_open || is_revealing ? Face::Label : Face::Body);
}

bool QuestionCard::has_keyboard() const {
  const QWidget* focus = QApplication::focusWidget();
  return session_->lab().waits_for_answer() && focus != nullptr &&
         (focus == this || isAncestorOf(focus));
}

// From there on, the arrow keys move between the choices as between any buttons.
void QuestionCard::keyPressEvent(QKeyEvent* event) {
  const bool is_down = event->key() == Qt::Key_Down;
  if (choices_.empty() || (!is_down && event->key() != Qt::Key_Up))
    return QWidget::keyPressEvent(event);
  (is_down ? choices_.front() : choices_.back())->setFocus(Qt::TabFocusReason);
}

void QuestionCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  paint_box(painter, inside_of(this, 1), 10, theme_->color(Color::Page),
            has_keyboard() ? QPen(theme_->color(Color::Accent), 2) : QPen(Qt::NoPen));
}

// -- Verdict

VerdictCard::VerdictCard(const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),
      text_label_(new MarkedLabel(theme, Face::BodyStrong, Color::Text, this)),
      why_(new MarkedLabel(theme, Face::Body, Color::Text, this)) {
  auto* column = new_column(this, 4, {44, 12, 16, 12});
  column->addWidget(text_label_);
  column->addWidget(why_);
  hide();
}

void VerdictCard::show_verdict(const AnsweredQuestion& answered) {
  was_skipped_ = answered.answer == 0 || !answered.ask.is_revealed();
  is_right_ = !was_skipped_ && answered.is_right();
  std::string given =
      answered.ask.choices.empty() ? answered.typed : std::to_string(answered.answer);
  if (was_skipped_) given = course::kNoAnswer;
  text_label_->say(answered.ask.is_revealed() ? q(course::verdict_on(answered.ask, given))
                                              : phrase("Your teacher grades this answer."));
  why_->say(q(answered.ask.explanation));
  why_->setVisible(!why_->source_text().isEmpty());
  update();
}

void VerdictCard::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  if (was_skipped_) return paint_box(painter, QRectF(rect()), 10, theme_->color(Color::Page));
  paint_box(painter, QRectF(rect()), 10,
            theme_->color(is_right_ ? Color::AddedTint : Color::RemovedTint));
  const QPointF sign(24, 12 + text_label_->fontMetrics().height() / 2.0);
  paint_icon(painter, is_right_ ? Icon::Check : Icon::Cross, square_at(sign, scaled(*theme_, 16)),
             theme_->color(is_right_ ? Color::Good : Color::Bad), 2.2);
}

}  // namespace orrery::gui
