// Passes to the lesson what a student gives to a lab rather than to the cluster: answers and requests for hints.
#include "base/strings/split.h"
#include "base/text.h"
#include "gui/session/controller.h"

namespace orrery::gui {

// Returns nothing if the command is to be executed, and otherwise whether it succeeded.
std::optional<bool> LabPlayer::take_input(const script::Command& command) {
  if (!is_open()) return std::nullopt;
  const script::Arguments* answer = script::arguments_of(command.body, "answer");
  if (answer != nullptr && lab().waits_for_answer()) {
    if (take_answer(answer->text("TEXT"))) return true;
    host_.transcript().complain({Errc::InvalidArgument, lab().malformed});
    return false;
  }
  if (answer != nullptr && lab().has_points) {
    host_.transcript().complain({Errc::InvalidState, "no question is waiting for an answer"});
    return false;
  }
  if (course::is_command(command.body, {"hint"})) {
    if (!show_hint()) return false;
    host_.transcript().say(LineKind::Note, text("Hint {} of {}: {}", lab().hints.size(),
                                                lab().hint_count, lab().hints.back()));
    return true;
  }
  const auto allowed = lab().is_over() && !lab().task ? Result<void>() : engine().admit(command);
  if (allowed) return std::nullopt;
  host_.transcript().complain(allowed.error());
  return false;
}

// -- questions

void LabPlayer::put_question() {
  lab().question = engine().question()->ask;
  lab().question_points = engine().question()->worth;
  lab().is_question_part_of_task = engine().is_question_part_of_task();
  lab().malformed.clear();
  ++lab().question_count;
  show_answer();
}

// Shows the lesson's answer to the open question, once it has one.
void LabPlayer::show_answer() {
  if (!lab().waits_for_answer() || engine().waits_for_answer()) return;
  const course::LessonQuestion& question = *engine().question();
  const std::string& answer = *question.answer;
  const bool is_typed = !question.ask.query.empty() && answer != course::kNoAnswer;
  lab().answer = is_typed ? 1 : script::choice_of(question.ask, answer);
  lab().typed = is_typed ? answer : "";
  lab().malformed.clear();
  if (script::is_right(question.ask, answer)) ++lab().right;
  if (question.is_repeated) {
    host_.transcript().say(LineKind::Note,
                           "You have answered this question before, and your first answer counts.");
  }
}

// A malformed answer leaves the question open.
bool LabPlayer::take_answer(std::string_view words) {
  const auto taken = engine().answer(words);
  if (!taken) lab().malformed = taken.error().detail;
  follow_answer();
  return taken.has_value();
}

void LabPlayer::follow_answer() {
  show_answer();
  keep_record();
  host_.notify(Controller::Change::Lab);
}

void LabPlayer::answer_lab(std::uint32_t choice) {
  if (!lab().waits_for_answer()) return;
  if (choice != 0) {
    take_answer(std::to_string(choice));
    return;
  }
  engine().skip_question();
  follow_answer();
}

void LabPlayer::answer_lab_with_text(std::string_view answer) {
  if (lab().waits_for_answer() && !trimmed(answer).empty()) take_answer(answer);
}

std::optional<LabPlayer::Prediction> LabPlayer::prediction() const {
  const auto question = is_open() ? engine().prediction() : std::nullopt;
  if (!question) return std::nullopt;
  return Prediction{question->ask, *question->answer};
}

// -- hints

std::string LabPlayer::struggle() const {
  return is_open() ? engine().struggle() : "";
}

bool LabPlayer::show_hint() {
  if (host_.is_busy() || !is_open()) return false;
  if (const auto taken = engine().take_hint(); !taken)
    return host_.transcript().refuse(taken.error().detail);
  keep_record();
  show_task();
  host_.notify(Controller::Change::Lab);
  return true;
}

}  // namespace orrery::gui
