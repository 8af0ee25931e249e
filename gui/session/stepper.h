// Stepper moves the cursor for the buttons Step, Back, Play, Undo and Redo. Each press becomes a command, and each
// function returns whether it succeeded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "gui/session/play_pace.h"
#include "gui/session/step_plan.h"
#include "gui/session/view_steps.h"

namespace orrery::gui {

class Controller;

class Stepper {
 public:
  explicit Stepper(Controller& host) : host_(host) {}

  // One step of the size that the user has chosen, as step_plan.h plans it.
  bool step();
  // Steps to the next event of at least this rank.
  bool step_to(narration::Rank rank);
  bool back();
  // Move to the next or the previous notable event. If none is coming, the cursor stays.
  bool step_notable();
  bool back_notable();

  // One tick of Play, at most up to the position `end`. It replays recorded history before it makes new steps. Returns
  // the milliseconds until the next tick, or nothing when Play must stop: at a breakpoint, on an error, or at `end`.
  std::optional<int> play_tick(std::size_t end = SIZE_MAX);
  PlayPace& play_pace() { return play_pace_; }
  // Prints Play's unreported steps to the console.
  void end_play();

  // Returns to where the cursor was before the last action, even on another branch or in the previous run.
  bool undo();
  // Takes back the last undo() within this run.
  bool redo();

 private:
  bool step_as_planned();
  bool step_in_view(scene::ChangeView view);
  SteppedView shown(scene::ChangeView view) const;

  Controller& host_;
  PlayPace play_pace_;
  std::uint64_t played_ = 0;  // new steps that Play has not echoed yet
};

}  // namespace orrery::gui
