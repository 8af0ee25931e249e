// A lab part by part: what it tells, and the reader's turn.
#include <utility>

#include "base/text.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/session/session.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

// -- what the lab tells

bool Session::continue_lab() {
  if (busy_ || !lesson_ || lab_.waits_for_answer() || lab_.is_over()) return false;
  if (lab_.task && !lab_.task->may_be_left()) {
    lab_.task->is_left = true;
    Q_EMIT lab_changed();
    return true;
  }
  const bool turns_page = lab_.task || lesson_->is_part_over;
  if (!turns_page) return tell_on({});
  if (const auto next = lab_.next_part()) return begin_part(*next, lab_.missing);
  keep_record();
  lab_.over = true;
  ++lab_.told;
  Q_EMIT lab_changed();
  return true;
}

bool Session::begin_part(std::size_t part, std::vector<std::size_t> missing) {
  if (busy_ || !lesson_ || part >= lesson_->course.parts().size()) return false;
  keep_record();
  lab_.missing = std::move(missing);
  return tell_on(part);
}

// The scenes up to the next one that is for the reader; behind other ones, which it may have to play first.
bool Session::tell_on(std::optional<std::size_t> part) {
  const Place before = place();
  const std::size_t told_in = lab_.at;
  leave_behind();
  lab_.question.reset();
  lab_.answer.reset();
  become_busy();
  bool goes_on = !part || enter_part(*part);
  while (goes_on) goes_on = tell_next();
  busy_ = false;
  ++lab_.told;
  arrive(before);
  if (part || lab_.at != told_in) select({});
  return true;
}

// False = the lab waits for its reader.
bool Session::tell_next() {
  const auto scene = lesson_->course.next_scene();
  if (!scene) return stop_telling(scene.error());
  const bool goes_on = *scene ? show_scene(**scene) : turn_page();
  // Who plays a script to its end has nothing to press behind its last words.
  const bool is_end =
      lesson_->plays_way && lab_.is_last_part() && !lesson_->course.has_next_scene();
  if (is_end && lesson_->stepping == Stepping::Script) lab_.over = true;
  return goes_on && !lab_.over;
}

bool Session::stop_telling(const Error& why) {
  say(ConsoleLine::Kind::Error, q(why.detail));
  complaint_ = q(why.detail);
  lab_.said = phrase("The scenario stopped: the console says why.");
  lab_.over = lesson_->stepping == Stepping::Script;
  lesson_->is_part_over = true;
  return false;
}

bool Session::show_scene(const lab::LabScene& scene) {
  if (const auto* ask = get_if<lang::Ask>(&scene.outcome.demand)) {
    lab_.question = *ask;
    ++lab_.asked;
    return false;
  }
  if (holds_alternative<lang::Say>(scene.command.body)) {
    lab_.said = q(words_said(scene.outcome)).trimmed();
    if (!lesson_->plays_way) lesson_->told << lab_.said;
    return false;
  }
  if (lang::arguments_of(scene.command.body, "task") != nullptr) {
    lab_.given = q(task_given(scene.outcome)).trimmed();
  }
  say(ConsoleLine::Kind::Command, q(scene.line));
  show(scene.outcome);
  return true;
}

// Behind a part's beginning comes its reader's turn, or the script's own way; behind that the next part.
bool Session::turn_page() {
  Lesson& at = *lesson_;
  if (!at.plays_way && at.stepping == Stepping::Reader && !lab_.given.isEmpty()) {
    hand_over();
    return false;
  }
  if (!at.plays_way) {
    at.plays_way = true;
    at.course.begin_way(at.course.parts()[lab_.at].behind);
    return true;
  }
  if (lab_.shows_way) {
    lab_.said = phrase("That was one way. Start the part again to do it yourself.");
    at.is_part_over = true;
    return false;
  }
  if (!lab_.is_last_part()) return enter_part(lab_.at + 1);
  lab_.over = true;
  return false;
}

bool Session::enter_part(std::size_t part) {
  const auto there = lesson_->course.approach(part);
  if (!there) return stop_telling(there.error());
  lab_.at = part;
  lab_.task.reset();
  lab_.shows_way = false;
  lab_.over = false;
  lab_.said.clear();
  lab_.given.clear();
  lesson_->plays_way = false;
  lesson_->is_part_over = false;
  lesson_->has_operations = false;
  lesson_->was_shown = false;
  lesson_->told.clear();
  lesson_->earlier.clear();
  lesson_->record.begin(part, lesson_->course.worlds());
  return true;
}

void Session::answer_lab(std::uint32_t choice) {
  if (!lab_.waits_for_answer()) return;
  lab_.answer = choice;
  lab_.typed.clear();
  if (choice != 0 && choice == lab_.question->right) ++lab_.right;
  note_answer(choice == 0 ? std::string(lab::kNoAnswer) : std::to_string(choice));
}

void Session::answer_lab_in_words(const QString& words) {
  if (!lab_.waits_for_answer() || words.trimmed().isEmpty()) return;
  lab_.answer = 1;
  lab_.typed = words.trimmed().toStdString();
  if (lang::is_right(*lab_.question, lab_.typed)) ++lab_.right;
  note_answer(lab_.typed);
}

void Session::note_answer(const std::string& words) {
  if (lesson_->stepping == Stepping::Reader && !lab_.shows_way) {
    lesson_->record.add(lab::answer_line(*lab_.question, words));
    if (lesson_->course.parts()[lab_.at].asks) lesson_->course.answer(words);
  }
  Q_EMIT lab_changed();
}

// -- the run that the lab and its reader share

// The lab goes on in the world that its script has made. What the reader did in another one can be had back.
void Session::leave_behind() {
  server_.close(run_->interpreter());
  if (!has_strayed_) return;
  if (!lab_.task) left_ = std::make_unique<lab::FileSession>(*run_);
  stood_.clear();
  is_another_run_ = true;
}

// For base() the whole way was one act.
void Session::arrive(const Place& before) {
  const bool is_same_run = !is_another_run_;
  moved(before);
  mark_task();
  has_strayed_ = false;
  branched_ = false;
  if (is_same_run && !pinned_ && position() > before.position) {
    base_ = before.world;
    Q_EMIT cursor_moved();
  }
  Q_EMIT console_changed();
  Q_EMIT lab_changed();
}

// -- the reader's turn

void Session::hand_over() {
  lab_.task = TaskState{.is_kept = lab_.done[lab_.at]};
  const bool costs = lab_.has_points && !lab_.task->is_kept;
  if (costs) lab_.task->worth = lab::task_worth(lesson_->course);
  lab_.said = lesson_->told.join(u'\n');
  lab_.shows_way = false;
  lesson_->plays_way = false;
  lesson_->is_part_over = false;
  lesson_->noted = stand();
  left_.reset();
  mark_task();
}

bool Session::begin_task_again() {
  if (busy_ || !lesson_ || (!lab_.task && !lab_.shows_way)) return false;
  const Place before = place();
  note_place();
  lesson_->record.add("again");
  is_another_run_ = true;
  lesson_->course.again();
  hand_over();
  lab_.question.reset();
  lab_.answer.reset();
  arrive(before);
  starts_over_ = true;
  return true;
}

bool Session::show_way() {
  if (busy_ || !lab_.task) return false;
  note_place();
  lesson_->record.add("show me");
  lesson_->course.begin_way(lesson_->course.parts()[lab_.at].behind);
  lesson_->plays_way = true;
  lesson_->was_shown = true;
  lab_.task.reset();
  lab_.shows_way = true;
  lab_.said.clear();
  is_another_run_ = true;
  return tell_on({});
}

bool Session::return_to_done() {
  if (!lab_.task || lab_.task->state != TaskState::State::Undone) return false;
  const Stand there = lab_.task->done_at;
  if (there.branch != stand().branch && !execute(u"switch "_s + q(there.branch))) return false;
  return jump(there.position);
}

// What was typed in the console.
void Session::guide(lang::Guidance wish) {
  if (wish == lang::Guidance::Again) {
    begin_task_again();
  } else if (wish == lang::Guidance::ShowMe) {
    show_way();
  } else {
    continue_lab();
  }
}

// Once for all moves of an act.
void Session::mark_task() {
  if (!lab_.task || looks_at_task_) return;
  looks_at_task_ = true;
  QMetaObject::invokeMethod(
      this,
      [this] {
        looks_at_task_ = false;
        if (!busy_) look_at_task();
      },
      Qt::QueuedConnection);
}

void Session::look_at_task() {
  if (!lab_.task) return;
  TaskState now = *lab_.task;
  lab::Course& course = lesson_->course;
  const lab::Part& part = course.parts()[lab_.at];
  if (part.goals.empty() && part.trials.empty() && !part.asks) {
    now.state = TaskState::State::Free;
  } else if (course.is_reached()) {
    now.state = TaskState::State::Done;
    now.done_at = stand();
    now.is_left = false;
    QStringList words;
    for (const std::string& one : lesson_->course.closing_words()) words << q(one);
    now.closing = words.join(u'\n');
  } else {
    now.state = now.done_at.branch.empty() ? TaskState::State::Open : TaskState::State::Undone;
    now.closing.clear();
  }
  const TaskState before = std::exchange(*lab_.task, now);
  note_done();
  if (before != *lab_.task) Q_EMIT lab_changed();
}

// What was done once stays done, whatever is tried later.
void Session::note_done() {
  const bool counts = lab_.task->is_settled() && !lab_.task->is_left;
  if (!counts || !lesson_->has_acts() || lesson_->was_shown) return;
  if (lab_.task->state == TaskState::State::Done) lesson_->record.reach();
  lab_.done[lab_.at] = true;
  lab_.task->is_kept = true;
}

}  // namespace orrery::gui
