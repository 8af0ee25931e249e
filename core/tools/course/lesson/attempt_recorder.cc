#include "course/lesson/attempt_recorder.h"

#include "base/text.h"
#include "course/question_scores.h"

namespace orrery::course {

void AttemptRecorder::begin(const LabProgress& lab) {
  record_.begin(lab.part(), lab.worlds(), lab.edition());
  now_ = {};
}

void AttemptRecorder::take_over(Attempt replayed, bool continues) {
  if (has_answers(replayed.commands)) now_.pending.clear();
  now_.replayed = std::move(replayed);
  now_.continues_replayed = continues;
  now_.is_exact = now_.replayed.commands.empty() || !now_.replayed.end.empty();
}

void AttemptRecorder::add_pending() {
  now_.has_commands = has_acts();
  const Attempt replayed = std::exchange(now_.replayed, {});
  const bool is_continued =
      std::exchange(now_.continues_replayed, false) && record_.resume(replayed);
  if (!is_continued) {
    for (const script::Command& one : replayed.commands) record_.add(script::to_text(one.body));
  }
  for (const std::string& line : std::exchange(now_.pending, {})) record_.add(line);
}

void AttemptRecorder::add(const std::string& line) {
  add_pending();
  record_.add(line);
  now_.is_end_due = true;
}

void AttemptRecorder::move_to(const RunPlace& place) {
  if (now_.place == place) return;
  if (now_.place.branch != place.branch) add("switch " + place.branch);
  add(text("jump {}", place.position));
  now_.place = place;
  now_.end.clear();
}

void AttemptRecorder::add_command(const std::string& line, const sim::Timeline& run,
                                  bool is_exact) {
  add(line);
  now_.has_commands = true;
  now_.place = cursor_of(run);
  now_.is_exact = now_.is_exact && is_exact;
  now_.end = now_.is_exact ? end_of(run) : "";
}

Result<void> AttemptRecorder::save(const std::optional<RunPlace>& cursor) {
  if (cursor && now_.has_commands) move_to(*cursor);
  if (std::exchange(now_.is_end_due, false)) record_.note_end(now_.end);
  return record_.file().empty() ? Result<void>() : record_.save();
}

}  // namespace orrery::course
