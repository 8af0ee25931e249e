// Takes what a student gives to a lab rather than to the cluster: answers and requests for hints.
#include <algorithm>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/strings/wide_text.h"
#include "base/text.h"
#include "course/dead_end.h"
#include "course/fair_play.h"
#include "course/hint_requests.h"
#include "course/question_scores.h"
#include "course/scoring/answer_form.h"
#include "gui/session/controller.h"

namespace orrery::gui {

namespace {

// Whether a question that must be answered without trying is open, or still to come in this part. A question below
// the task is answered by experiment. One that is still to come counts, because a student can read it and restart
// the part.
bool owes_prediction(const LabState& lab, const Lesson& lesson) {
  if (lesson.stepping != Stepping::Reader || lesson.plays_way || lab.is_over() ||
      !lab.given.empty())
    return false;
  const course::Part& part = lesson.course.parts()[lab.at];
  const std::size_t below_task = part.asks ? 1 : 0;
  return lab.waits_for_answer() ||
         lesson.questions.size() + below_task < part.question_points.size();
}

// These show only what the lab has already played, lead on in the lab, or leave its cluster for another.
bool is_fair_before_prediction(const script::CommandBody& body) {
  const script::Arguments* onward = script::arguments_of(body, "continue");
  return (onward != nullptr && onward->captures().empty()) ||
         holds_alternative<script::Cluster>(body) ||
         course::is_command(body, {"back", "forward", "jump", "show", "source", "save", "load",
                                   "open", "task", "help", "version", "quit"});
}

}  // namespace

// Returns nothing if the command is to be executed, and otherwise whether it succeeded.
std::optional<bool> LabPlayer::take_input(const script::Command& command) {
  if (!is_open()) return std::nullopt;
  const script::Arguments* answer = script::arguments_of(command.body, "answer");
  if (answer != nullptr && lab().waits_for_answer()) {
    if (take_answer(answer->text("TEXT"))) return true;
    host_.complain({Errc::InvalidArgument, lab().malformed});
    return false;
  }
  if (answer != nullptr && lab().has_points) {
    host_.complain({Errc::InvalidState, "no question is waiting for an answer"});
    return false;
  }
  if (course::is_command(command.body, {"hint"})) {
    if (!show_hint()) return false;
    host_.say(LineKind::Note,
              text("Hint {} of {}: {}", lab().hints.size(), lab().hint_count, lab().hints.back()));
    return true;
  }
  // A student copy is what a graded class serves.
  if (owes_prediction(lab(), lesson()) && !is_fair_before_prediction(command.body) &&
      course::student_in(lesson().course.file())) {
    host_.complain({Errc::InvalidState,
                    "this command waits for your prediction: answer or skip the "
                    "lab's question first, then try it"});
    return false;
  }
  auto allowed = lab().task ? lesson().course.allows(command) : Result<void>();
  const bool is_asked = lab().has_points && (lab().waits_for_answer() || hides_commit());
  if (allowed && is_asked) allowed = course::refuse_spoiler(lesson().course, command.body);
  if (allowed) return std::nullopt;
  host_.complain(allowed.error());
  return false;
}

// -- questions

void LabPlayer::put_question(const script::Ask& ask) {
  Lesson& at = lesson();
  lab().question = ask;
  lab().malformed.clear();
  lab().question_points =
      course::question_worth(at.course.parts()[lab().at], at.questions.size(), ask.points);
  ++lab().question_count;
  if (at.stepping != Stepping::Reader || at.plays_way) return;
  at.questions.push_back(ask);
  repeat_first_answer();
}

void LabPlayer::repeat_first_answer() {
  Lesson& at = lesson();
  if (at.stepping != Stepping::Reader || at.plays_way || !at.course.keeps_first_answers()) return;
  at.record.refresh();
  const auto first = course::first_answer(at.questions, at.attempts_at(lab().at));
  if (!first) return;
  host_.say(LineKind::Note,
            "You have answered this question before, and your first answer counts.");
  set_answer(*first);
  at.repeated.push_back("answer " + *first);
  if (at.course.parts()[lab().at].asks) at.course.answer(*first);
}

// requires: the words are a well-formed answer to the open question, or kNoAnswer
void LabPlayer::set_answer(const std::string& description) {
  const script::Ask& ask = *lab().question;
  const bool is_typed = !ask.query.empty() && description != course::kNoAnswer;
  lab().answer = is_typed ? 1 : script::choice_of(ask, description);
  lab().typed = is_typed ? description : "";
  lesson().has_answered = true;
  lab().malformed.clear();
  if (script::is_right(ask, description)) ++lab().right;
}

// A malformed answer leaves the question open.
bool LabPlayer::take_answer(std::string description) {
  if (lab().question->query.empty() && half_width(description).size() == 1)
    description = half_width(description);
  // The Qt application labels the choices with letters.
  if (lab().question->query.empty() && description.size() == 1 && is_letter(description.front())) {
    description = std::to_string(lower_case(description.front()) - 'a' + 1);
  }
  const auto form = course::check_answer_form(*lab().question, description);
  if (form) {
    note_answer(description);
  } else {
    lab().malformed = form.error().detail;
    host_.notify(Controller::Change::Lab);
  }
  return form.has_value();
}

void LabPlayer::answer_lab(std::uint32_t choice) {
  if (!lab().waits_for_answer()) return;
  note_answer(choice == 0 ? std::string(course::kNoAnswer) : std::to_string(choice));
}

void LabPlayer::answer_lab_with_text(std::string_view answer) {
  if (lab().waits_for_answer() && !trimmed(answer).empty())
    take_answer(std::string(trimmed(answer)));
}

void LabPlayer::note_answer(const std::string& description) {
  set_answer(description);
  if (lesson().stepping == Stepping::Reader && !lab().shows_way) {
    note_pending();
    lesson().record.add(course::answer_line(*lab().question, description));
    if (lesson().course.parts()[lab().at].asks) lesson().course.answer(description);
    if (lesson().course.keeps_first_answers()) keep_record();
  }
  host_.notify(Controller::Change::Lab);
}

std::optional<LabPlayer::Prediction> LabPlayer::prediction() const {
  if (!is_open() || lesson().questions.empty()) return std::nullopt;
  course::PartRecord record = lesson().attempts_at(lesson().course.part());
  if (!lesson().course.keeps_first_answers()) std::ranges::reverse(record.attempts);
  const auto answer = course::first_answer(lesson().questions, record);
  if (!answer || *answer == course::kNoAnswer) return std::nullopt;
  return Prediction{lesson().questions.back(), *answer};
}

// -- hints

// Those that the student asked for in earlier attempts stay open.
void LabPlayer::offer_hints() {
  lab().hints = lesson().course.hints();
  lab().hint_count = lab().hints.size();
  const std::size_t requested = course::hints_given(lesson().attempts_at(lab().at));
  lab().hints.resize(std::min(requested, lab().hint_count));
}

void LabPlayer::check_hints() {
  check_task();
  if (!lab().task || lab().task->state != TaskState::State::Open ||
      !lab().task->advice_label.empty())
    return;
  TaskState& task = *lab().task;
  if (const auto found = course::find_dead_end(lesson().course)) {
    task.dead_end = host_.stand();
    task.closing = found->sentence();
    task.advice_label =
        found->way_back ? text("Back to step {}", *found->way_back) : "Restart this part";
    task.advice_command = found->command();
  }
  host_.notify(Controller::Change::Lab);
}

std::string LabPlayer::struggle() const {
  constexpr std::size_t kManyRestarts = 2;
  constexpr std::size_t kManyLines = 3;
  if (!is_open() || !lab().task || lab().task->may_be_left()) return {};
  if (lab().task->dead_end) return "off the hinted path";
  const course::PartRecord record = lesson().attempts_at(lab().at);
  std::size_t restarts = 0;
  std::size_t since_hint = 0;
  for (const script::Command& line :
       record.attempts.empty() ? std::vector<script::Command>() : record.attempts.back().commands) {
    if (course::is_command(line.body, {"again"})) ++restarts;
    if (!course::is_command(line.body, {"step", "jump", "back", "forward"})) ++since_hint;
    if (course::is_command(line.body, {"hint"})) since_hint = 0;
  }
  if (restarts >= kManyRestarts) return text("restarted {} times", restarts);
  const bool has_all_hints = lab().hint_count > 0 && lab().hints.size() == lab().hint_count;
  return has_all_hints && since_hint >= kManyLines ? "stuck after every hint" : "";
}

bool LabPlayer::show_hint() {
  if (host_.is_busy() || !is_open()) return false;
  if (lab().hint_count == 0) return host_.refuse("There is no hint at this point of the lab.");
  check_hints();
  if (lab().hints.size() == lab().hint_count) return true;
  lab().hints.push_back(lesson().course.hints()[lab().hints.size()]);
  note_pending();
  lesson().record.add("hint");
  keep_record();
  host_.notify(Controller::Change::Lab);
  return true;
}

}  // namespace orrery::gui
