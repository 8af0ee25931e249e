// Moves the cursor: Step, Back, Play and Undo, and the narration of the step at the cursor.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "sim/narration/step_granularity.h"

namespace orrery::gui {

namespace {

constexpr std::size_t kFollowedAtOnce = 1'000;  // steps
constexpr std::size_t kTracedAtOnce = 5'000;    // steps

narration::Rank limit_of(scene::StepGranularity detail) {
  if (detail == scene::StepGranularity::Engineer) return narration::Rank::Quiet;
  return detail == scene::StepGranularity::Storage ? narration::Rank::Storage
                                                   : narration::Rank::Story;
}

}  // namespace

// Summarizing a long branch at once would freeze the user interface, so the rest is deferred in slices.
void Controller::follow_story() {
  if (!branch_summary_.follow(timeline(), kFollowedAtOnce)) defer_slice();
}

void Controller::defer_slice() {
  if (std::exchange(is_slice_due_, true)) return;
  defer([this] {
    is_slice_due_ = false;
    is_slice_skipped_ = busy_;
    if (busy_) return;
    follow_story();
    if (!is_slice_due_) notify(Change::History);
  });
}

scene::RequestFacts& Controller::requests() const {
  const std::size_t max_steps = !defer_tracing_ ? SIZE_MAX : is_tracing_due_ ? 0 : kTracedAtOnce;
  if (!requests_.follow(timeline(), max_steps) && !std::exchange(is_tracing_due_, true))
    defer_tracing_();
  return requests_;
}

// The repaint asks for the next slice, so tracing stops when its panels are closed.
void Controller::trace_in_slices() {
  defer_tracing_ = [this] {
    defer([this] {
      is_tracing_due_ = false;
      if (!busy_) notify(Change::Selection);
    });
  };
}

bool Controller::step() {
  if (detail_ == scene::StepGranularity::Notable) return step_notable();
  if (detail_ != scene::StepGranularity::Engineer) return step_to(limit_of(detail_));
  return execute(timeline().at_tip() ? "step phase" : "forward");
}

bool Controller::step_to(narration::Rank rank) {
  if (busy_) return false;
  if (!timeline().at_tip()) {
    return execute(text("forward {}", branch_summary_.stop_after(position(), rank) - position()));
  }
  const narration::StepPress press =
      narration::look_ahead(world(), rank, run_->interpreter().programs());
  // If an external node has not answered, `step` must run so that it reports the problem.
  const bool waits = world().awaited_program() != 0;
  if (press.steps() > 0 || waits) {
    const bool done = execute(text("step {}", std::max<std::size_t>(press.steps(), 1)));
    if (press.end() == narration::StepPress::End::Idle) notify(Change::Idled);
    return done;
  }
  return refuse("No further events are scheduled.");
}

bool Controller::step_notable() {
  const std::size_t from = position();
  if (!execute("step notable")) return false;
  return position() != from ||
         refuse("No notable event is coming. Send a request or inject a fault.");
}

bool Controller::back_notable() {
  return position() > 0 && execute("back notable");
}

bool Controller::back() {
  if (position() == 0) return false;
  if (detail_ == scene::StepGranularity::Notable) return back_notable();
  if (detail_ == scene::StepGranularity::Engineer) return execute("back");
  const std::size_t to = branch_summary_.stop_before(position(), limit_of(detail_));
  return execute(text("back {}", position() - to));
}

bool Controller::play_tick(std::size_t phases) {
  const std::size_t from = position();
  bool done = false;
  if (detail_ == scene::StepGranularity::Engineer) {
    done = play_phases(phases);
  } else if (timeline().at_tip() || detail_ == scene::StepGranularity::Notable) {
    done = step();
  } else {
    // Unlike `forward`, `continue` stops at breakpoints in recorded history.
    const std::size_t to = branch_summary_.stop_after(from, limit_of(detail_));
    done = execute(text("continue steps {}", to - from));
  }
  return done && position() != from && !interpreter().break_met();
}

bool Controller::play_phases(std::size_t phases) {
  const std::size_t from = position();
  const std::size_t recorded = branch().length() - from;
  if (recorded > 0) return execute_quietly(text("continue steps {}", std::min(recorded, phases)));
  const bool done = execute_quietly(text("step {}", phases));
  played_ += position() - from;
  return done;
}

void Controller::end_play() {
  if (played_ > 0) echo(text("step {}", std::exchange(played_, 0)));
}

const CursorNarration& Controller::cursor_narration() const {
  const narration::Rank limit = tells_exact_step_ ? narration::Rank::Quiet : limit_of(detail_);
  if (!cursor_narration_)
    cursor_narration_ = narration_at_cursor(timeline(), branch_summary_, limit);
  return *cursor_narration_;
}

std::vector<SmallerStep> Controller::smaller_steps() const {
  return steps_along(timeline(), branch_summary_, limit_of(detail_));
}

bool Controller::jump(std::size_t position) {
  return execute(text("jump {}", position));
}

bool Controller::go_to_violation(std::size_t position) {
  if (!jump(position)) return false;
  // The violating step is often a minor one, and the last narrated step may belong to a healthy member.
  tells_exact_step_ = true;
  cursor_narration_.reset();
  const std::uint32_t owner =
      position == 0 ? 0U : scene::mark_of(timeline().action_before(position)).owner;
  select(owner == 0 ? scene::Ref() : scene::Ref{.kind = scene::Ref::Kind::Member, .member = owner});
  notify(Change::Cursor);
  return true;
}

bool Controller::undo() {
  if (busy_) return false;
  if (undo_stack_.empty() && left_) {
    const Place before = place();
    is_another_run_ = true;
    keep_lab_work(*run_);
    *run_ = *std::exchange(left_, nullptr);
    forget_saved();
    moved(before);
    return true;
  }
  if (undo_stack_.empty() && policy_.undo_reopens_last_run && find_document(previous_) != nullptr) {
    return switch_run(previous_);
  }
  if (undo_stack_.empty()) {
    say(LineKind::Note, "There is nothing to undo.");
    notify(Change::Console);
    return false;
  }
  const CursorPosition to = undo_stack_.back();
  const std::size_t left = undo_stack_.size() - 1;
  bool done = to.branch == stand().branch || execute("switch " + to.branch);
  if (done && position() != to.position) done = jump(to.position);
  undo_stack_.resize(left);
  return done;
}

}  // namespace orrery::gui
