// Runs the commands of a button or a form, and takes them back if one fails. A typed command keeps what it has done,
// because scripts and lab records replay it that way.
#include <utility>

#include "gui/session/controller.h"

namespace orrery::gui {

struct Controller::SavePoint {
  RunId run = 0;
  course::FileSession session;
  std::vector<CursorPosition> undo_stack;
  std::optional<RunVersion> saved;
  std::string replacement;
  bool has_strayed = false;
  // Replaying a lab's record must not repeat what was taken back.
  std::optional<course::AttemptRecorder> lab = {};
};

Controller::SavePoint Controller::save_point() const {
  const RunDocument& now = document();
  SavePoint out{.run = now.id,
                .session = session(),
                .undo_stack = now.undo_stack,
                .saved = now.saved,
                .replacement = now.replacement,
                .has_strayed = now.has_strayed};
  if (now.lesson) out.lab = now.lesson->engine.recorder();
  return out;
}

bool Controller::attempt(const std::vector<std::string>& lines) {
  if (is_busy()) return false;
  SavePoint before = save_point();
  const script::Interpreter& was = before.session.interpreter();
  for (const std::string& line : lines) {
    is_attempting_ = true;
    const bool is_done = execute(line);
    is_attempting_ = false;
    if (is_done) continue;
    // The user wants to see where they stopped the command or where their `always` failed, and what external clients
    // have been told cannot be taken back.
    const bool stays = work_.is_stopped() || interpreter().live().branch().has_value() ||
                       interpreter().monitor().user_violations() > was.monitor().user_violations();
    const bool has_changed = document().id != before.run ||
                             version_of(interpreter()) != version_of(was) ||
                             stand() != stand_of(was.timeline());
    if (has_changed && !stays) roll_back(std::move(before));
    return false;
  }
  return true;
}

void Controller::roll_back(SavePoint point) {
  const std::string reason = error_message();
  if (document().id != point.run) {
    switcher_.close_run(document().id, Unsaved::Discard);
  } else {
    const PlaceBefore before = follower_.place();
    session() = std::move(point.session);
    document().undo_stack = std::move(point.undo_stack);
    document().saved = std::move(point.saved);
    document().replacement = std::move(point.replacement);
    if (point.lab && lesson() != nullptr) lesson()->engine.recorder() = std::move(*point.lab);
    follower_.forget_branching();
    follower_.note_replaced_run();
    follower_.moved(before);
    document().has_strayed = point.has_strayed;
    switcher_.announce_runs();
  }
  transcript_.set_error("The run is unchanged, because this failed: " + reason);
  transcript_.say(LineKind::Error, error_message());
  notify(Change::Console);
}

}  // namespace orrery::gui
