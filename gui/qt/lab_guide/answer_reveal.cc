#include "gui/qt/lab_guide/answer_reveal.h"

#include <algorithm>
#include <utility>

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QWidget>
#include <QWindow>

#include "gui/qt/paint/qt_strings.h"
#include "script/console/interpreter.h"

namespace orrery::gui {
namespace {

// Pauses are long enough for a first-time reader.
// units: milliseconds
constexpr int kShortestStop = 1'100;
constexpr int kLongestStop = 4'000;
constexpr int kPerLetter = 35;
constexpr std::size_t kMaxProofStops = 8;
// A scene without a question is played for its own sake, so allow enough stops for a whole election.
constexpr std::size_t kMaxWatchedStops = 24;

}  // namespace

bool AnsweredQuestion::is_right() const {
  return ask.choices.empty() ? script::is_right(ask, typed) : answer == ask.right;
}

QString AnsweredQuestion::text() const {
  if (ask.choices.empty()) return q(typed);
  return answer == 0 || answer > ask.choices.size() ? QString() : q(ask.choices[answer - 1]);
}

std::vector<std::size_t> stops_of_proof(const narration::BranchSummary& branch_summary,
                                        std::size_t from, std::size_t to, std::size_t max_stops) {
  std::vector<std::size_t> out;
  for (const narration::Rank rank : {narration::Rank::Story, narration::Rank::Landmark}) {
    out.clear();
    // An incomplete branch summary ends before `to` and makes no progress there.
    for (std::size_t at = from; at < to;) {
      const std::size_t next = branch_summary.stop_after(at, rank);
      if (next == at || next >= to) break;
      out.push_back(next);
      at = next;
    }
    if (out.size() < max_stops) break;
  }
  if (out.size() >= max_stops) {
    out.erase(out.begin(), out.end() - static_cast<std::ptrdiff_t>(max_stops - 1));
  }
  if (to > from) out.push_back(to);
  return out;
}

AnswerReveal::AnswerReveal(Session* session, QWidget* guide)
    : QObject(guide), session_(session), guide_(guide) {
  connect(&timer_, &QTimer::timeout, this, &AnswerReveal::turn);
  connect(session_, &Session::lab_changed, this, &AnswerReveal::follow_lab);
}

bool AnswerReveal::is_done() const {
  return answered_ && !is_playing() && !waits_for_operation_ && !session_->lab().answer;
}

void AnswerReveal::follow_lab() {
  if (goes_on_) return;
  const OpenLab& lab = session_->lab();
  // A question that an earlier attempt has answered does not wait.
  const bool is_new = std::exchange(question_count_, lab.question_count) != lab.question_count;
  if (lab.waits_for_answer() || (lab.question && is_new)) {
    question_position_ = session_->position();
    question_part_ = lab.part();
  }
  if (waits_for_operation_ && is_shown()) {
    waits_for_operation_ = false;
    text_counter_ = lab.text_counter;
  }
  if (lab.question && lab.answer) {
    answered_ = AnsweredQuestion{.ask = *lab.question, .answer = *lab.answer, .typed = lab.typed};
    waits_for_operation_ = false;
    // Queued, because the code that submits the answer may itself advance immediately.
    QMetaObject::invokeMethod(this, [this] { begin(); }, Qt::QueuedConnection);
  } else if (answered_ && is_past()) {
    answered_.reset();
    waits_for_operation_ = false;
    finish();
  }
  if (!answered_ && lab.task && !lab.question) resume_prediction();
}

// A part that is resumed does not ask its question again.
void AnswerReveal::resume_prediction() {
  const auto prediction = session_->lab_player().prediction();
  if (!prediction) return;
  const auto& [ask, answer] = *prediction;
  const bool is_typed = ask.choices.empty();
  answered_ = AnsweredQuestion{.ask = ask,
                               .answer = is_typed ? 1 : script::choice_of(ask, answer),
                               .typed = is_typed ? answer : ""};
  question_part_ = session_->lab().part();
  text_counter_ = session_->lab().text_counter;
  waits_for_operation_ = !is_shown();
}

// The outcome is visible once the student has finished or skipped the task, or has seen its solution.
bool AnswerReveal::is_shown() const {
  const OpenLab& lab = session_->lab();
  return lab.part() == question_part_ && (lab.shows_way || (lab.task && lab.task->is_settled()));
}

// Whether the lab has moved on since the question.
bool AnswerReveal::is_past() const {
  const OpenLab& lab = session_->lab();
  return waits_for_operation_ ? lab.part() != question_part_ || lab.waits_for_answer()
                              : lab.text_counter != text_counter_;
}

void AnswerReveal::begin() {
  if (!session_->lab().answer || is_playing() || !guide_->isVisible()) return;
  goes_on_ = true;
  const bool done = session_->lab_player().continue_lab();
  goes_on_ = false;
  const OpenLab& lab = session_->lab();
  const std::size_t to = session_->position();
  const std::size_t from = std::min(std::exchange(question_position_, to), to);
  text_counter_ = lab.text_counter;
  stops_.clear();
  if (done) show_way_from(from, kMaxProofStops);
  waits_for_operation_ = stops_.empty() && lab.task;
  Q_EMIT changed();
}

void AnswerReveal::show_way_from(std::size_t from, std::size_t max_stops) {
  stops_ = stops_of_proof(session_->branch_summary(), from, session_->position(), max_stops);
  next_ = 0;
  if (stops_.size() < 2) return;
  timer_.start();
  qApp->installEventFilter(this);
  turn();
}

void AnswerReveal::watch() {
  if (is_playing()) return finish();
  const OpenLab& lab = session_->lab();
  const CursorPosition from = session_->stand();
  const std::size_t part = lab.part();
  const QString narration_text = lab.narration_text;
  if (!session_->lab_player().continue_lab()) return;
  const bool is_same_run = lab.part() == part && session_->stand().branch == from.branch;
  if (!lab.has_points || !is_same_run || session_->position() <= from.position) return;
  show_way_from(from.position, kMaxWatchedStops);
  if (timer_.isActive()) previous_narration_ = narration_text;
  Q_EMIT changed();
}

void AnswerReveal::turn() {
  session_->replay_to(stops_[next_]);
  const narration::Sentence& sentence = session_->cursor_narration().telling.sentence;
  const int letters = static_cast<int>(sentence.text.size() + sentence.why.size());
  timer_.setInterval(std::clamp(letters * kPerLetter, kShortestStop, kLongestStop));
  if (++next_ == stops_.size()) finish();
}

void AnswerReveal::finish() {
  if (!timer_.isActive()) return;
  timer_.stop();
  qApp->removeEventFilter(this);
  const bool is_watched = !std::exchange(previous_narration_, {}).isEmpty();
  if (answered_ || is_watched) session_->replay_to(stops_.back());
  Q_EMIT changed();
}

// A key or click ends the animation and does nothing else, unless it is part of a command for the console.
bool AnswerReveal::eventFilter(QObject* watched, QEvent* event) {
  const bool may_be_shortcut = event->type() == QEvent::ShortcutOverride;
  const bool is_press =
      event->type() == QEvent::KeyPress || event->type() == QEvent::MouseButtonPress;
  if (!is_press && !may_be_shortcut) return false;
  // Otherwise the Ctrl of Ctrl+Enter would end the animation, and its Enter would skip the verdict.
  const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
  if (key >= Qt::Key_Shift && key <= Qt::Key_Alt) return false;
  // A window reports the second click of a double click as a press. Widgets get a different event for it.
  if (event->type() == QEvent::MouseButtonPress && !watched->isWidgetType()) return false;
  const auto is_in = [watched](const QWidget* window) {
    return watched->isWidgetType() ? static_cast<QWidget*>(watched)->window() == window
                                   : watched == window->windowHandle();
  };
  // A panel may have a window of its own, beside the main one.
  const QWidget* beside = guide_->window()->parentWidget();
  if (!is_in(guide_->window()) && (beside == nullptr || !is_in(beside->window()))) return false;
  if (may_be_shortcut) return event->accept(), true;  // so that it arrives as a key press
  finish();
  const QString typed =
      event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->text() : QString();
  const auto* line = qobject_cast<QLineEdit*>(QApplication::focusWidget());
  return typed.isEmpty() ||
         (!typed.front().isLetter() && (line == nullptr || line->text().isEmpty()));
}

}  // namespace orrery::gui
