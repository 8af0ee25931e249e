#include "gui/qt/lab_guide/guide.h"

#include <algorithm>
#include <utility>

#include <QPainter>
#include <QScrollBar>
#include <QTimer>

#include "course/lab_review.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/lab_guide/double_click_guard.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/scene/queries/lab_focus.h"
#include "gui/scene/stage/cluster_summary.h"

namespace orrery::gui {
namespace {

constexpr int kGuideMargin = 24;
constexpr double kWideGuide = 400;        // wider than it ever is beside the stage
constexpr double kWideFoot = 212;         // the width for the button when it is beside the text
constexpr double kSideBySideWidth = 460;  // the width for text and actions side by side

// Scrolls these widgets into view from their first line, showing as much as fits of what precedes them.
void scroll_to(QScrollArea& area, const QWidget& first, const QWidget& last) {
  const int top = first.mapTo(area.widget(), QPoint()).y() - 8;
  const int bottom = last.mapTo(area.widget(), QPoint(0, last.height())).y() + 8;
  area.verticalScrollBar()->setValue(std::min(top, bottom - area.viewport()->height()));
}

}  // namespace

Guide::Guide(Session* session, const Theme* theme, QWidget* parent)
    : QWidget(parent),
      session_(session),
      theme_(theme),
      proof_(new AnswerReveal(session, this)),
      place_(new Label(theme, Face::LabelStrong, Color::Muted, this)),
      parts_(new PartsBar(session, theme, this)),
      title_(new WrappedLabel(theme, Face::Sentence, Color::Text, this)),
      text_(new LabText(session, theme, Face::Body, this)),
      way_back_(new WrappedLabel(theme, Face::Label, Color::Muted, this)),
      verdict_(new VerdictCard(theme, this)),
      question_(new QuestionCard(session, theme, this)),
      task_(new TaskCard(session, theme, this)),
      review_(new LabText(session, theme, Face::Body, this)),
      hand_(new SelectionPanel(session, theme, this)),
      free_play_(new GettingStartedHints(session, theme, this)),
      column_(new QWidget(this)),
      scroll_(new QScrollArea(this)),
      foot_(new QWidget(this)),
      continue_(new Button(theme, Button::Kind::Plain, Icon::None, phrase("Continue"), foot_)) {
  lay_out();
  new DoubleClickGuard(this, continue_);
  connect(continue_, &QAbstractButton::clicked, this, &Guide::go_on);
  connect(session_, &Session::lab_changed, this, &Guide::follow_lab);
  connect(session_, &Session::cursor_moved, this, [this] {
    if (isVisible() && session_->lab().is_open()) show_words(session_->lab());
  });
  connect(proof_, &AnswerReveal::changed, this, &Guide::refresh);
  connect(hand_, &SelectionPanel::changed, this, &Guide::show_selection);
  spoke_at_ = session_->stand();
  spoken_ = session_->lab().told;
  refresh();
  on_events(this, {QEvent::Resize}, [this] { fit(); });
  // A lab can be opened before the window exists, as from the command line. Only Story changes its view then.
  on_events(this, {QEvent::Show}, [this] {
    if (is_in_panel_ || !focused_part_.isEmpty()) return;
    const auto show = [this] {
      if (session_->detail() != StepGranularity::Storage) show_focus();
    };
    QMetaObject::invokeMethod(this, show, Qt::QueuedConnection);
  });
}

void Guide::lay_out() {
  whole_ = new_column(this, 0, {1, 0, 0, 0});
  whole_->addWidget(scroll_, 1);
  whole_->addWidget(foot_);
  let_scroll_on_ground(*scroll_, column_);
  scroll_->setFocusPolicy(Qt::NoFocus);
  auto* told = new_column(nullptr, 8, {8, 0, 8, 0});
  add_all(told, {place_, parts_, title_, text_, way_back_});
  told->addStretch();
  review_->setContentsMargins(8, 0, 8, 0);
  to_do_ = new_column(nullptr, 12);
  add_all(to_do_, {verdict_, question_, task_, review_, hand_, free_play_});
  to_do_->addStretch(1);
  parts_of_column_ = new_column(column_, 14, {kGuideMargin - 8, 20, kGuideMargin - 8, 12});
  parts_of_column_->addLayout(told);
  parts_of_column_->addLayout(to_do_, 1);
  auto* foot = new QVBoxLayout(foot_);
  foot->setContentsMargins(kGuideMargin, 18, kGuideMargin, 18);
  foot->addStretch();
  foot->addWidget(continue_);
  continue_->set_key(QStringLiteral("L"));
  continue_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

// Below the cluster diagram, the guide is wide and short.
void Guide::fit() {
  const bool is_wide = !is_in_panel_ && width() > whole(*theme_, kWideGuide);
  const auto direction = [](bool is_row) {
    return is_row ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom;
  };
  whole_->setDirection(direction(is_wide));
  // Wide enough that changing the button's label does not move it.
  const int foot = whole(*theme_, kWideFoot);
  const bool has_columns = is_wide && width() - foot >= whole(*theme_, kSideBySideWidth);
  parts_of_column_->setDirection(direction(has_columns));
  foot_->setMinimumWidth(is_wide ? foot : 0);
  foot_->setMaximumWidth(is_wide ? foot : QWIDGETSIZE_MAX);
  const auto is_there = [](const QWidget* one) { return !one->isHidden(); };
  const bool has_more = is_there(verdict_) || is_there(question_) || is_there(task_) ||
                        is_there(hand_) || is_there(free_play_);
  parts_of_column_->setStretch(0, has_columns && is_there(text_) ? 1 : 0);
  parts_of_column_->setStretch(1, has_columns && !has_more ? 0 : 1);
}

void Guide::set_wanted(bool wanted) {
  wanted_ = wanted;
  refresh();
}

void Guide::set_below(bool is_below) {
  if (is_below == is_below_) return;
  is_below_ = is_below;
  refresh();
}

void Guide::stand_in_panel(QLayout* more) {
  is_in_panel_ = true;
  session_->disconnect(hand_);
  whole_->removeWidget(foot_);
  foot_->layout()->setContentsMargins({});
  to_do_->insertWidget(to_do_->indexOf(hand_), foot_);
  to_do_->insertLayout(to_do_->indexOf(hand_), more);
  parts_of_column_->setContentsMargins({});
  scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
  on_events(this, {QEvent::Show}, [this] { show_what_to_do(); });
}

void Guide::go_on() {
  const OpenLab& lab = session_->lab();
  if (lab.is_over() && lab.has_points) return Q_EMIT result_wanted();
  if (lab.waits_for_answer()) return question_->setFocus(Qt::OtherFocusReason);
  const bool ends_lab = lab.has_points && lab.task && lab.is_last_part();
  proof_->watch();
  if (ends_lab && session_->lab().is_over()) Q_EMIT result_wanted();
}

void Guide::follow_lab() {
  const OpenLab& lab = session_->lab();
  const bool is_done = lab.task && lab.task->state == TaskState::State::Done;
  const bool is_new = lab.told != spoken_ || (is_done && !was_done_);
  if (lab.told != spoken_ || lab.told == 0) spoke_at_ = session_->stand();
  if (lab.told == 0) focused_part_.clear();
  spoken_ = lab.told;
  was_done_ = is_done;
  // Start a newly opened lab without waiting for a click.
  if (lab.number != 0 && lab.told == 0) {
    QMetaObject::invokeMethod(
        this,
        [this] {
          const OpenLab& opened = session_->lab();
          if (isVisible() && opened.number != 0 && opened.told == 0) session_->continue_lab();
        },
        Qt::QueuedConnection);
  }
  refresh();
  if (!is_new) return;
  show_what_to_do();
  // Queued, because the session clears the selection after it has announced a new part.
  QMetaObject::invokeMethod(this, [this] { show_focus(); }, Qt::QueuedConnection);
}

// The view opens once per part, so that the student can switch to another one and stay there.
void Guide::show_focus() {
  const OpenLab& lab = session_->lab();
  const auto focus = session_->lab_focus();
  if (!isVisible() || !focus || lab.told == 0) return;
  if (lab.is_over() && !focused_part_.isEmpty()) return;
  focused_item_ = scene::focused_item(*focus);
  if (session_->selected().kind == Ref::Kind::Nothing) session_->select(focused_item_);
  const QString part = QStringLiteral("%1 %2").arg(lab.title).arg(lab.part());
  if (std::exchange(focused_part_, part) == part) return;
  session_->take({.words = {}, .look = focus->view.empty() ? "stage" : focus->view});
  if (lab.waits_for_answer()) question_->setFocus(Qt::OtherFocusReason);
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
  for (QWidget* one : std::initializer_list<QWidget*>{place_, parts_, title_, text_, foot_}) {
    one->setVisible(speaks);
  }
  const bool is_proven = proof_->is_done();
  if (is_proven) verdict_->tell(*proof_->answered());
  verdict_->setVisible(is_proven);
  question_->refresh(*proof_);
  const bool is_expected = proof_->waits_for_operation() && proof_->answered()->answer != 0;
  task_->refresh(is_expected ? proof_->answered()->words() : QString());
  if (proof_->is_playing()) task_->hide();
  // The actions' key hints would contradict the letters of the choices. What the student selects still shows them.
  hand_->set_suppressed(lab.waits_for_answer() && session_->selected() == focused_item_);
  show_review(lab);
  way_back_->hide();
  if (speaks) show_lab(lab);
  // Its space is reserved from the start, so that controls do not move when clicked.
  free_play_->setVisible(!speaks && hand_->is_empty());
  const bool has_words = speaks || !hand_->is_empty();
  setVisible(wanted_ && (has_words || !is_below_));
  fit();
  update();
}

void Guide::show_lab(const OpenLab& lab) {
  const QString name = lab.number == 0 ? lab.title : phrase("Lab %1").arg(lab.number);
  const QString place = phrase(" \u00b7 Part %1 of %2").arg(lab.part() + 1).arg(lab.parts.size());
  place_->setText(lab.parts.size() < 2 ? name : name + place);
  parts_->refresh();
  parts_->setVisible(lab.parts.size() > 1);
  title_->setText(with_capital(lab.parts[static_cast<qsizetype>(lab.part())]));
  title_->setVisible(!title_->text().isEmpty());
  show_words(lab);
  show_continue(lab);
}

// If something is still to be done first, the button's label says so.
void Guide::show_continue(const OpenLab& lab) {
  using Kind = Button::Kind;
  const auto show = [this](Kind kind, const QString& words) {
    continue_->set_kind(kind);
    continue_->set_words(Icon::None, words);
  };
  continue_->setEnabled(!proof_->is_playing() && (!lab.is_over() || lab.has_points));
  if (lab.waits_for_answer()) return show(Kind::Dim, phrase("Not answered yet"));
  if (lab.is_over() && lab.has_points) return show(Kind::Primary, phrase("See your points"));
  const QString end = lab.number == 0 ? phrase("The script has ended") : phrase("The lab is over");
  if (lab.is_over()) return show(Kind::Plain, end);
  if (!lab.task) return show(Kind::Primary, phrase("Continue"));
  if (!lab.task->may_be_left()) return show(Kind::Dim, phrase("Not done yet"));
  const bool is_done = lab.task->state == TaskState::State::Done;
  const auto part = lab.next_part();
  const QString next = part ? phrase("Go on to part %1").arg(*part + 1) : phrase("End the lab");
  const bool costs = lab.task->is_left && !lab.task->is_kept && lab.task->worth > 0;
  const QString skip = lab.task->worth == 1
                           ? phrase("Skip it: costs 1 point")
                           : phrase("Skip it: costs %1 points").arg(lab.task->worth);
  const QString on = part || !lab.has_points ? phrase("Continue") : phrase("See your points");
  show(is_done ? Kind::Primary : Kind::Plain, is_done ? on : costs ? skip : next);
}

// Shows the lab's text at its own position and during its task, and a cluster summary elsewhere.
void Guide::show_words(const OpenLab& lab) {
  const bool is_elsewhere = lab.told != 0 && !lab.task && session_->stand() != spoke_at_;
  if (proof_->is_playing()) {
    text_->say(proof_->said_before());
  } else if (is_elsewhere) {
    text_->say(q(now_words(session_->world())));
    way_back_->setText(phrase("You have left the lab's current step. Continue returns to it."));
  } else if (lab.told == 0) {
    text_->say(phrase("The cluster has just been started. Press Continue to begin."));
  } else {
    text_->say(lab.said);
  }
  const bool is_watched = proof_->is_playing() && !proof_->said_before().isEmpty();
  if (is_watched) way_back_->setText(phrase("Watch the cluster. Press any key to skip ahead."));
  text_->setVisible(!text_->words().isEmpty());
  way_back_->setVisible(is_watched || (is_elsewhere && !proof_->is_playing() && !lab.is_over()));
}

// Scrolls the selection's actions into view, however long the text is.
void Guide::show_selection() {
  refresh();
  // The lab's own selection must not scroll the question away.
  if (hand_->is_empty() || session_->selected() == focused_item_) return;
  QMetaObject::invokeMethod(
      this, [this] { scroll_to(*scroll_, *hand_, *hand_); }, Qt::QueuedConnection);
}

// The question or the task; in a panel else the words, and the button below them.
void Guide::show_what_to_do() {
  // When all is laid out.
  QTimer::singleShot(0, this, [this] {
    const QWidget* next = task_->isVisible() ? static_cast<QWidget*>(task_) : question_;
    if (was_done_ && verdict_->isVisible()) return scroll_to(*scroll_, *verdict_, *task_);
    if (next->isVisible()) return scroll_to(*scroll_, *next, *next);
    if (is_in_panel_ && text_->isVisible()) return scroll_to(*scroll_, *text_, *foot_);
    scroll_->verticalScrollBar()->setValue(0);
  });
}

void Guide::paintEvent(QPaintEvent*) {
  if (is_in_panel_) return;
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Card));
  const bool is_wide = whole_->direction() == QBoxLayout::LeftToRight;
  painter.fillRect(is_wide ? QRect(0, 0, width(), 1) : QRect(0, 0, 1, height()),
                   theme_->color(Color::Line));
  if (!session_->lab().is_open()) return;
  painter.fillRect(is_wide ? QRect(foot_->x(), 0, 1, height()) : QRect(0, foot_->y(), width(), 1),
                   theme_->color(Color::Line));
}

}  // namespace orrery::gui
