// Moves the cursor among positions and branches, and says where it is then.
#include "base/text.h"
#include "script/console/run_stepper.h"
#include "script/language/text/duration.h"

namespace orrery::script {

Result<void> RunStepper::go_to(std::size_t position) {
  const auto gone = edit_timeline().jump(position);
  if (!gone) return gone;
  on_cursor_moved();
  const std::size_t length = timeline().branches()[timeline().branch()].length();
  note(text("step {} of {}, the clock shows {}", position, length, clock_text(world().now())));
  return {};
}

Result<void> RunStepper::go_to(const std::string& branch, std::size_t position) {
  if (timeline().branches()[timeline().branch()].name != branch) {
    const auto switched = edit_timeline().switch_to(branch);
    if (!switched) return switched;
  }
  return go_to(position);
}

Result<void> RunStepper::switch_to(const std::string& branch) {
  const auto switched = edit_timeline().switch_to(branch);
  if (!switched) return switched;
  on_cursor_moved();
  note(text("branch {}, step {}", branch, timeline().position()));
  return {};
}

Result<void> RunStepper::start_branch(const std::string& name) {
  const auto begun = edit_timeline().start_branch(name);
  if (!begun) return begun;
  note(text("a new branch: {}", timeline().branches()[timeline().branch()].name));
  return {};
}

}  // namespace orrery::script
