#include "gui/session/stepper.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/session/controller.h"
#include "narration/step_granularity.h"
#include "script/scenario/scenario.h"

namespace orrery::gui {

namespace {

StepSize size_of(scene::StepGranularity detail, narration::Rank rank) {
  return {rank, detail == scene::StepGranularity::Change && rank == narration::Rank::Story};
}

// Moves the cursor to the last place of `from`, and notes in `to` where it was. The commands that do so change both.
bool return_to_last(Controller& run, std::vector<CursorPosition>& from,
                    std::vector<CursorPosition>& to) {
  std::vector<CursorPosition> rest = from;
  std::vector<CursorPosition> left = to;
  const CursorPosition place = rest.back();
  rest.pop_back();
  left.push_back(run.stand());
  bool done = place.branch == run.stand().branch || run.switch_branch(place.branch);
  if (done && run.position() != place.position) done = run.jump(place.position);
  from = std::move(rest);
  to = std::move(left);
  return done;
}

}  // namespace

bool Stepper::step() {
  if (host_.detail() == scene::StepGranularity::Notable) return step_notable();
  if (host_.detail() == scene::StepGranularity::Engineer)
    return host_.execute(host_.timeline().at_tip() ? "step phase" : "forward");
  // The views do not draw what an external program does.
  const auto view = stepped_view(host_.detail());
  if (view && host_.world().config().program.empty()) return step_in_view(*view);
  return step_as_planned();
}

SteppedView Stepper::shown(scene::ChangeView view) const {
  const bool is_of_store = view == scene::ChangeView::Logs || view == scene::ChangeView::Revisions;
  return {view, host_.view_members().member_for(is_of_store ? scene::MemberTopic::Store
                                                            : scene::MemberTopic::Watchers)};
}

bool Stepper::step_in_view(scene::ChangeView view) {
  if (host_.is_busy()) return false;
  const std::size_t steps = steps_to_next_change(host_.timeline(), shown(view));
  if (steps == 0) {
    return host_.transcript().refuse(
        "Nothing is about to change in this view. Send a request or inject a fault.");
  }
  const std::size_t recorded = std::min(steps, host_.branch().length() - host_.position());
  return (recorded == 0 || host_.execute(text("forward {}", recorded))) &&
         (recorded == steps || host_.execute(text("step {}", steps - recorded)));
}

bool Stepper::step_as_planned() {
  if (host_.is_busy()) return false;
  // If an external node has not answered, `step` must run so that it reports the problem.
  if (host_.timeline().at_tip() && host_.world().awaited_program() != 0)
    return host_.execute("step 1");
  const StepSize size = size_of(host_.detail(), limit_of(host_.detail()));
  const bool is_new = host_.timeline().at_tip();
  const StepPlan plan =
      is_new ? plan_new_steps(host_.timeline(), host_.session().interpreter().programs(), size)
             : plan_forward(host_.timeline(), host_.branch_summary(), size);
  if (plan.steps > 0 && !host_.execute(text("{} {}", is_new ? "step" : "forward", plan.steps)))
    return false;
  if (plan.events != 1 && !host_.interpreter().break_met())
    host_.narrator().report_step(plan.events);
  return plan.steps > 0;
}

bool Stepper::step_to(narration::Rank rank) {
  if (host_.is_busy()) return false;
  if (!host_.timeline().at_tip()) {
    return host_.execute(
        text("forward {}", recorded_stop_after(host_.branch_summary(), host_.position(),
                                               size_of(host_.detail(), rank)) -
                               host_.position()));
  }
  const narration::StepPress press = narration::look_ahead(
      host_.world(),
      size_of(host_.detail(), rank).stops_at_changes ? narration::StepPress::to_change()
                                                     : narration::StepPress(rank),
      host_.session().interpreter().programs());
  // If an external node has not answered, `step` must run so that it reports the problem.
  const bool waits = host_.world().awaited_program() != 0;
  if (press.steps() > 0 || waits) {
    const bool done = host_.execute(text("step {}", std::max<std::size_t>(press.steps(), 1)));
    if (done && press.end() == narration::StepPress::End::Idle) host_.narrator().report_step(0);
    return done;
  }
  return host_.transcript().refuse("No further events are scheduled.");
}

bool Stepper::step_notable() {
  const std::size_t from = host_.position();
  if (!host_.execute("step notable")) return false;
  return host_.position() != from ||
         host_.transcript().refuse("No notable event is coming. Send a request or inject a fault.");
}

bool Stepper::back_notable() {
  return host_.position() > 0 && host_.execute("back notable");
}

bool Stepper::back() {
  if (host_.position() == 0) return false;
  if (host_.detail() == scene::StepGranularity::Notable) return back_notable();
  if (const auto view = stepped_view(host_.detail()))
    return host_.execute(text("back {}", steps_to_last_change(host_.timeline(), shown(*view))));
  // After a long command the summary catches up in slices, and its last stop may be thousands of steps back.
  const bool is_summarized = host_.branch_summary().ranks().size() >= host_.position();
  if (host_.detail() == scene::StepGranularity::Engineer || !is_summarized)
    return host_.execute("back");
  const StepSize size = size_of(host_.detail(), limit_of(host_.detail()));
  return host_.execute(
      text("back {}", plan_back(host_.timeline(), host_.branch_summary(), size).steps));
}

std::optional<int> Stepper::play_tick(std::size_t end) {
  if (host_.is_busy() || host_.position() >= end) return std::nullopt;
  // Even by phase, Play passes heartbeats.
  const narration::Rank limit = std::min(limit_of(host_.detail()), narration::Rank::Detail);
  const PlayTick tick =
      play_pace_.next_tick(host_.timeline(), host_.interpreter().programs(), limit, end);
  // With every member down, Play waits for a restart.
  if (tick.steps == 0) return tick.millis;
  const std::size_t from = host_.position();
  const std::size_t length = host_.branch().length();
  // Unlike `forward`, `continue` stops at breakpoints in recorded history.
  const bool done = host_.execute_quietly(text("continue steps {}", tick.steps));
  played_ += host_.branch().length() - length;
  const bool goes_on = done && host_.position() != from && host_.position() < end &&
                       !host_.interpreter().break_met();
  return goes_on ? std::optional(tick.millis) : std::nullopt;
}

void Stepper::end_play() {
  if (played_ > 0) host_.transcript().echo(text("step {}", std::exchange(played_, 0)));
}

bool Stepper::undo() {
  if (host_.is_busy()) return false;
  if (host_.document().undo_stack.empty() && host_.session().scenario().can_undo())
    return host_.execute("scenario undo");
  if (host_.document().undo_stack.empty() && host_.follower().return_to_left_run()) return true;
  if (host_.document().undo_stack.empty() && host_.policy().undo_reopens_last_run &&
      host_.run_list().find(host_.run_list().previous()) != nullptr) {
    return host_.switcher().switch_run(host_.run_list().previous());
  }
  if (host_.document().undo_stack.empty()) {
    host_.transcript().say(LineKind::Note, "There is nothing to undo.");
    host_.notify(FrontEnd::Change::Console);
    return false;
  }
  return return_to_last(host_, host_.document().undo_stack, host_.document().redo_stack);
}

bool Stepper::redo() {
  if (host_.is_busy()) return false;
  if (!host_.document().redo_stack.empty())
    return return_to_last(host_, host_.document().redo_stack, host_.document().undo_stack);
  if (host_.session().scenario().can_redo()) return host_.execute("scenario redo");
  host_.transcript().note("There is nothing to redo.");
  return false;
}

}  // namespace orrery::gui
