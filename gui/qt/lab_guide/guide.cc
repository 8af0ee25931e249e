#include "gui/qt/lab_guide/guide.h"

#include <algorithm>
#include <array>
#include <utility>

#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTimer>

#include "course/lab_review.h"
#include "gui/qt/controls/flow_layout.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/lab_guide/double_click_guard.h"
#include "gui/qt/paint/missing_glyphs.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/cluster/cluster_summary.h"
#include "gui/scene/queries/lab_focus.h"
#include "gui/session/guide_controls.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Scrolls these widgets into view from their first line, showing as much as fits of what precedes them.
void scroll_to(QScrollArea& area, const QWidget& first, const QWidget& last) {
  const int top = first.mapTo(area.widget(), QPoint()).y() - 2;
  const int bottom = last.mapTo(area.widget(), QPoint(0, last.height())).y() + 8;
  area.verticalScrollBar()->setValue(std::min(top, bottom - area.viewport()->height()));
}

}  // namespace

Guide::Guide(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      answer_reveal_(new AnswerReveal(session, this)),
      place_(new Label(theme, Face::LabelStrong, Color::Muted, this)),
      parts_(new PartsBar(session, theme, this)),
      no_font_(new WrappedLabel(theme, Face::LabelStrong, Color::Text, this)),
      title_(new WrappedLabel(theme, Face::Name, Color::Text, this)),
      text_(new LabText(session, theme, Face::Body, this)),
      way_back_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      verdict_(new VerdictCard(theme, this)),
      question_(new QuestionCard(session, theme, this)),
      goal_(new GoalCard(session, theme, this)),
      hints_(new HintList(session, theme, this)),
      task_(new TaskCard(session, theme, this)),
      to_earlier_(new Button(theme, Button::Kind::Link, Icon::Back,
                             phrase("Earlier text of this part"), this)),
      earlier_(new LabText(session, theme, Face::Body, this)),
      reading_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      review_(new LabText(session, theme, Face::Body, this)),
      scroll_(new QScrollArea(this)),
      continue_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Continue"), this)) {
  lay_out();
  reading_->setTextFormat(Qt::RichText);
  connect(reading_, &QLabel::linkActivated, this, &Guide::chapter_requested);
  new DoubleClickGuard(this, continue_);
  connect(continue_, &QAbstractButton::clicked, this, [this] {
    const auto& task = session_->lab().task;
    if (!task || task->may_be_left()) go_on();
  });
  connect(hints_->next(), &QAbstractButton::clicked, this, [this] { show_what_to_do(); });
  connect(task_->skip(), &QAbstractButton::clicked, this, &Guide::go_on);
  connect(to_earlier_, &QAbstractButton::clicked, this,
          [this] { earlier_->setVisible(earlier_->isHidden()); });
  connect(task_->to_line(), &QAbstractButton::clicked, this, [this] {
    if (session_->lab().task) Q_EMIT line_requested(q(session_->lab().task->faulty_line));
  });
  connect(session_, &Session::lab_changed, this, &Guide::follow_lab);
  connect(session_, &Session::cursor_moved, this, [this] {
    if (isVisible() && session_->lab().is_open()) show_text(session_->lab());
  });
  connect(answer_reveal_, &AnswerReveal::changed, this, [this] {
    refresh();
    show_what_to_do();
  });
  // Wrapped texts reach their heights in several passes, and the console can take room at any time.
  connect(scroll_->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] {
    if (session_->lab().waits_for_answer() || earlier_->isHidden()) show_what_to_do();
  });
  last_passage_at_ = session_->stand();
  passages_shown_ = session_->lab().text_counter;
  refresh();
  on_events(this, {QEvent::Resize, QEvent::PaletteChange}, [this] { fit(); });
  // A lab can be opened before the guide is visible, as from the command line.
  on_events(this, {QEvent::Show}, [this] {
    follow_lab();
    show_what_to_do();
    QMetaObject::invokeMethod(this, [this] { show_focus(); }, Qt::QueuedConnection);
  });
}

void Guide::lay_out() {
  auto* page = new QWidget(this);
  to_do_ = new_column(nullptr, 10);
  add_all(to_do_, {text_, way_back_, verdict_, question_, hints_, task_, review_});
  to_do_->addWidget(to_earlier_, 0, Qt::AlignLeft);
  add_all(to_do_, {earlier_, reading_});
  earlier_->hide();
  auto* scrolled = new_column(page, 0, {2, 0, 2, 0});
  scrolled->addLayout(to_do_);
  scrolled->addStretch(1);
  let_scroll_on_ground(*scroll_, page);
  scroll_->setFocusPolicy(Qt::NoFocus);
  scroll_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  auto* column = new_column(this, 6);
  auto* place = new_row(nullptr, 10);
  place->addWidget(place_);
  place->addWidget(parts_, 1);
  column->addLayout(place);
  add_all(column, {no_font_, title_, goal_});
  column->addWidget(task_->to_done(), 0, Qt::AlignLeft);
  column->addWidget(scroll_, 1);
  auto* help = new Flow(nullptr, 4, 2);
  add_all(help, {hints_->next(), task_->again()});
  column->addLayout(help);
  column->addWidget(continue_);
  continue_->set_key(QStringLiteral("Ctrl+Enter"));
  continue_->set_compact(true);
  continue_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  setFocusProxy(continue_);
}

// The goal may take all but the room for the button and two lines of text. A short guide does without its title,
// and its goal gives way to a verdict, a hint or the closing text.
void Guide::fit() {
  const bool is_short = height() < whole(*theme_, 360);
  const bool explains = was_done_ && !task_->closing().isEmpty();
  title_->setVisible(!place_->isHidden() && !title_->text().isEmpty() && !is_short && !explains);
  int goal_height = std::max(height() / 3, height() - whole(*theme_, 150));
  const bool has_hint = !hints_->isHidden() && !session_->lab().hints.empty();
  if (is_short && (has_hint || !verdict_->isHidden() || explains))
    goal_height = was_done_ ? whole(*theme_, 34) : height() / 3;
  goal_->fit(width(), goal_height);
}

void Guide::go_on() {
  const OpenLab& lab = session_->lab();
  if (lab.is_over() && lab.has_points) return Q_EMIT result_requested();
  if (lab.waits_for_answer()) return question_->setFocus(Qt::OtherFocusReason);
  const bool ends_lab = lab.has_points && (lab.task || lab.is_part_over) && lab.is_last_part();
  answer_reveal_->watch();
  if (ends_lab && session_->lab().is_over()) Q_EMIT result_requested();
}

void Guide::follow_lab() {
  const OpenLab& lab = session_->lab();
  const bool is_done = lab.task && lab.task->state == TaskState::State::Done;
  const bool is_new = lab.text_counter != passages_shown_ || (is_done && !was_done_);
  if (lab.text_counter != passages_shown_ || lab.text_counter == 0)
    last_passage_at_ = session_->stand();
  if (lab.text_counter == 0) focused_part_.clear();
  passages_shown_ = lab.text_counter;
  was_done_ = is_done;
  // Start a newly opened lab without waiting for a click.
  if (lab.number != 0 && lab.text_counter == 0) {
    QMetaObject::invokeMethod(
        this,
        [this] {
          const OpenLab& opened = session_->lab();
          if (isVisible() && opened.number != 0 && opened.text_counter == 0)
            session_->lab_player().continue_lab();
        },
        Qt::QueuedConnection);
  }
  refresh();
  if (std::exchange(hints_shown_, lab.hints.size()) < lab.hints.size()) show_what_to_do();
  if (!is_new) return;
  show_what_to_do();
  // Queued, because the session clears the selection after it has announced a new part.
  QMetaObject::invokeMethod(this, [this] { show_focus(); }, Qt::QueuedConnection);
}

// The view opens once per part, so that the student can switch to another one and stay there.
void Guide::show_focus() {
  const OpenLab& lab = session_->lab();
  const auto focus = session_->lab_player().focus();
  if (!isVisible() || (!focus && lab.layout.empty()) || lab.text_counter == 0) return;
  if (lab.is_over() && !focused_part_.isEmpty()) return;
  if (focus && session_->selected().kind == Ref::Kind::Nothing)
    session_->select(scene::focused_item(*focus));
  const QString part = QStringLiteral("%1 %2").arg(lab.title).arg(lab.part());
  if (std::exchange(focused_part_, part) == part) return;
  const QString panel = focus ? q(focus->view) : QString();
  if (lab.layout.empty()) {
    Q_EMIT panel_requested(panel);
  } else {
    Q_EMIT layout_requested(q(lab.layout), panel);
  }
  if (lab.waits_for_answer()) question_->setFocus(Qt::OtherFocusReason);
}

void Guide::show_background(const OpenLab& lab) {
  QStringList passages;
  for (const std::string& one : lab.earlier) passages << q(one);
  if (earlier_->source_text() != passages.join(u'\n')) earlier_->hide();
  earlier_->say(passages.join(u'\n'));
  to_earlier_->setVisible(!passages.isEmpty());
  static const QRegularExpression chapter(uR"((The book[^(]*) \(docs/book/([\w.#-]+)\))"_s);
  reading_->setText(
      phrase("Read: %1")
          .arg(q(lab.reading).toHtmlEscaped().replace(chapter, uR"(<a href="\2">\1</a>)"_s)));
  reading_->setVisible(!lab.reading.empty());
}

void Guide::show_review(const OpenLab& lab) {
  const bool is_done = lab.task && lab.task->state == TaskState::State::Done;
  QStringList lines;
  if (lab.is_over() || (is_done && lab.is_last_part())) {
    for (const std::string& line : course::review_in(lab.text.toStdString())) lines << q(line);
  }
  review_->say(lines.join(u'\n'));
  review_->setVisible(!lines.isEmpty());
}

void Guide::refresh() {
  const OpenLab& lab = session_->lab();
  const bool speaks = lab.has_guide();
  for (QWidget* one : std::initializer_list<QWidget*>{place_, parts_, title_, text_, continue_}) {
    one->setVisible(speaks);
  }
  const bool is_proven = answer_reveal_->is_done();
  if (is_proven) verdict_->show_verdict(*answer_reveal_->answered());
  verdict_->setVisible(is_proven);
  // The verdict is read before the passage that follows it, or else below the task's closing text.
  const int verdict_row = was_done_ ? to_do_->indexOf(review_) - 1 : 0;
  if (to_do_->indexOf(verdict_) != verdict_row) {
    to_do_->removeWidget(verdict_);
    to_do_->insertWidget(verdict_row, verdict_);
  }
  question_->refresh(*answer_reveal_);
  const bool is_expected =
      answer_reveal_->waits_for_operation() && answer_reveal_->answered()->answer != 0;
  task_->refresh(is_expected ? answer_reveal_->answered()->text() : QString());
  goal_->refresh();
  hints_->refresh();
  show_background(lab);
  if (answer_reveal_->is_playing()) {
    hints_->hide();
    hints_->next()->hide();
    task_->again()->hide();
    goal_->hide();
    task_->hide();
  }
  show_review(lab);
  const QString question_text = lab.question ? q(lab.question->question) : QString();
  no_font_->setText(
      missing_font_notice(theme_->font(Face::Body),
                          lab.parts.join(u' ') + lab.narration_text + lab.given + question_text));
  no_font_->setVisible(!no_font_->text().isEmpty());
  way_back_->hide();
  if (speaks) show_lab(lab);
  fit();
  update();
}

void Guide::show_lab(const OpenLab& lab) {
  const QString name = lab.number == 0 ? lab.title : phrase("Lab %1").arg(lab.number);
  const QString place = phrase(" \u00b7 Part %1").arg(lab.part() + 1);
  place_->setText(lab.parts.size() < 2 ? name : name + place);
  parts_->refresh();
  parts_->setVisible(lab.parts.size() > 1);
  title_->setText(with_capital(lab.parts[static_cast<qsizetype>(lab.part())]));
  show_text(lab);
  show_continue(lab);
}

void Guide::show_continue(const OpenLab& lab) {
  using Kind = Button::Kind;
  static constexpr std::array kKinds{Kind::Dim, Kind::Plain, Kind::Primary};
  const GuideControls controls = guide_controls(lab);
  continue_->setEnabled(!answer_reveal_->is_playing() && (!lab.is_over() || lab.has_points));
  continue_->set_kind(kKinds.at(static_cast<std::size_t>(controls.onward_emphasis)));
  continue_->set_label(Icon::None, q(controls.onward));
}

// Shows the lab's text at its own position and during its task, and a cluster summary elsewhere.
void Guide::show_text(const OpenLab& lab) {
  const bool is_elsewhere =
      lab.text_counter != 0 && !lab.task && session_->stand() != last_passage_at_;
  if (answer_reveal_->is_playing()) {
    text_->say(answer_reveal_->previous_narration());
  } else if (is_elsewhere) {
    text_->say(q(describe_current_state(session_->world())));
    way_back_->setText(phrase("You have left the lab's current step. Continue returns to it."));
  } else if (lab.text_counter == 0) {
    text_->say(phrase("The cluster has just been started. Press Continue to begin."));
  } else {
    text_->say(lab.narration_text);
  }
  const bool is_watched =
      answer_reveal_->is_playing() && !answer_reveal_->previous_narration().isEmpty();
  if (is_watched) way_back_->setText(phrase("Watch the cluster. Press any key to skip ahead."));
  text_->setVisible(!text_->source_text().isEmpty());
  way_back_->setVisible(is_watched ||
                        (is_elsewhere && !answer_reveal_->is_playing() && !lab.is_over()));
}

void Guide::show_what_to_do() {
  // Deferred until the new texts are laid out.
  QTimer::singleShot(0, this, [this] {
    if (was_done_ && verdict_->isVisible()) return scroll_to(*scroll_, *task_, *verdict_);
    if (hints_->isVisible() && !session_->lab().hints.empty()) {
      const int bottom = hints_->geometry().bottom() + 8;
      return scroll_->verticalScrollBar()->setValue(bottom - scroll_->viewport()->height());
    }
    if (question_->isVisible() && !question_->choices().empty()) {
      scroll_to(*scroll_, *question_, *question_->choices().back());
      return scroll_->ensureWidgetVisible(question_->choices().back(), 0, 2);
    }
    const QWidget* next = task_->isVisible() ? static_cast<QWidget*>(task_) : question_;
    // With hints, the passage beside the goal is what to read first.
    const bool starts_task = next == task_ && !was_done_ && session_->lab().hint_count > 0;
    const bool has_verdict = next == task_ && verdict_->isVisible();
    if (next->isVisible() && !starts_task && !has_verdict) return scroll_to(*scroll_, *next, *next);
    scroll_->verticalScrollBar()->setValue(0);
  });
}

}  // namespace orrery::gui
