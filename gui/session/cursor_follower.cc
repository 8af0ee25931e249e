#include "gui/session/cursor_follower.h"

#include <utility>

#include "gui/scene/queries/inspect.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "script/console/debugger/line_session.h"

namespace orrery::gui {

namespace {

bool has_request_since(const sim::Timeline& timeline, std::size_t position) {
  for (std::size_t at = position + 1; at <= timeline.position(); ++at) {
    if (holds_alternative<sim::Submit>(timeline.action_before(at))) return true;
  }
  return false;
}

}  // namespace

PlaceBefore CursorFollower::place() const {
  return {.world = host_.world(),
          .position = host_.position(),
          .branch = host_.timeline().branch(),
          .length = host_.branch().length()};
}

CursorRoute CursorFollower::route_of(script::CursorMove move) const {
  using script::CursorMove;
  if (move == CursorMove::Travel) return CursorRoute::Travel;
  if (move == CursorMove::Step || move == CursorMove::Aim || host_.interpreter().break_met())
    return CursorRoute::Steps;
  // The step that made a condition true is news, unless that was the clock.
  const bool skips = move != CursorMove::Await || host_.position() == 0 ||
                     scene::mark_of(host_.timeline().action_before(host_.position())).kind ==
                         scene::StepKind::Tick;
  return skips ? CursorRoute::Skip : CursorRoute::Steps;
}

void CursorFollower::moved(const PlaceBefore& before, CursorRoute route, HeldMembers held) {
  host_.lab_player().check_task_later();
  host_.scenario_panels().follow_run();
  // A world from a replaced timeline is no base for comparison: its entries would appear to be lost.
  const bool is_another_run =
      is_another_run_ || (before.position > 0 && timelines_ != host_.interpreter().timelines());
  const bool is_same_branch = host_.timeline().branch() == before.branch;
  const bool grown =
      forget_old_timeline() || !is_same_branch || host_.branch().length() != before.length;
  if (!grown && host_.position() == before.position && route != CursorRoute::Travel) return;
  if (grown) {
    host_.document().has_strayed = true;
    host_.document().redo_stack.clear();
    index_.follow();
  }
  if (is_another_run) host_.narrator().forget_pin();
  if (!is_same_branch) host_.narrator().forget_branch();
  forget_derived();
  // A breakpoint often stops at a minor step, and the headline must be about the line that it links to.
  const bool is_line_step = host_.interpreter().lines().has_stepped();
  const bool is_exact = host_.interpreter().break_met() || is_line_step;
  if (is_exact) host_.narrator().report_exact_step();
  is_stepping_ = is_stepping_ || is_line_step;
  // The user asked to see a breakpoint's or a line's step, wherever it runs.
  host_.view_members().hold(is_exact ? std::nullopt : held);
  if (route == CursorRoute::Travel || is_line_step || is_another_run ||
      host_.position() <= before.position) {
    show_step_alone();
  } else {
    show_steps_since(before, route);
  }
  has_other_requests_ =
      is_another_run || !is_same_branch || has_request_since(host_.timeline(), before.length);
  if (is_outdated(host_.selected())) {
    selection_.drop_item();
    announce_selection();
  }
  if (grown) host_.notify(FrontEnd::Change::History);
  host_.notify(FrontEnd::Change::Cursor);
}

// Uses only the timeline, so that every route to a step and the saved run give the same screen.
void CursorFollower::show_step_alone() {
  host_.narrator().compare_with(world_before(host_.timeline()));
  host_.explainer().follow_cursor();
}

void CursorFollower::show_steps_since(const PlaceBefore& before, CursorRoute route) {
  host_.narrator().compare_with(before.world);
  const std::size_t from =
      host_.timeline().branch() == before.branch ? before.position : host_.branch().fork;
  if (route == CursorRoute::Skip && host_.position() > from + 1)
    host_.narrator().report_main_event(from);
  host_.explainer().follow_cursor();
}

// A key press must not act on a message that has since been delivered. Requests are numbered along their branch.
bool CursorFollower::is_outdated(const scene::Ref& item) const {
  return item.kind == scene::Ref::Kind::Request ? has_other_requests_
                                                : !scene::is_there(host_.world(), item);
}

// A lab's next part and `compact --batch-limit` each replace the timeline of the current run.
bool CursorFollower::forget_old_timeline() {
  const bool is_same = !std::exchange(is_another_run_, false);
  if (is_same && timelines_ == host_.interpreter().timelines()) return false;
  host_.document().draft.reset();
  forget_timeline(is_same && timelines_ + 1 == host_.interpreter().timelines());
  return true;
}

void CursorFollower::forget_timeline(bool is_edited) {
  ++run_changes_;
  host_.view_members().hold({});
  timelines_ = host_.interpreter().timelines();
  index_.reset(is_edited);
  host_.narrator().forget_branch();
  host_.explainer().reset();
}

void CursorFollower::forget_derived() {
  host_.narrator().forget_move();
  index_.forget_checks();
}

void CursorFollower::announce_selection() {
  host_.explainer().follow_selection(host_.selected());
  host_.notify(FrontEnd::Change::Selection);
}

void CursorFollower::note_branches(const PlaceBefore& before, std::size_t branches) {
  const sim::Branch& branch = host_.branch();
  branched_ = host_.timeline().branches().size() == branches + 1 && !branch.actions.empty();
  const bool has_grown =
      host_.timeline().branch() != before.branch || branch.length() != before.length;
  if (has_grown && std::exchange(starts_over_, false)) branched_ = false;
}

void CursorFollower::enter_run() {
  left_.reset();
  is_another_run_ = false;
  branched_ = false;
  is_stepping_ = false;
  starts_over_ = false;
  host_.narrator().forget_pin();
  selection_ = {};
  host_.scenario_panels().enter_run();
  forget_timeline(false);
  index_.follow();
  forget_derived();
  show_step_alone();
}

// -- A lab that plays its script

// The lab continues in its script's world. If the student has changed that world, Undo can bring their run back.
void CursorFollower::leave_behind() {
  host_.stop_listening(host_.session().interpreter());
  host_.switcher().keep_lab_work(host_.session());
  if (!host_.document().has_strayed) return;
  if (!host_.lab().task) left_ = std::make_unique<course::FileSession>(host_.session());
  host_.document().undo_stack.clear();
  is_another_run_ = true;
}

// Views highlight everything that the script did as if it were one action.
void CursorFollower::arrive(const PlaceBefore& before) {
  const bool is_same_run =
      !is_another_run_ && (before.position == 0 || timelines_ == host_.interpreter().timelines());
  host_.document().replacement.clear();
  is_stepping_ = false;
  host_.run_list().forget_saved();
  moved(before);
  host_.switcher().announce_runs();
  host_.lab_player().check_task_later();
  host_.document().has_strayed = false;
  branched_ = false;
  if (is_same_run && !host_.narrator().has_pinned_base() && host_.position() > before.position) {
    host_.narrator().compare_with(before.world);
    host_.notify(FrontEnd::Change::Cursor);
  }
  host_.notify(FrontEnd::Change::Console);
  host_.notify(FrontEnd::Change::Lab);
}

bool CursorFollower::return_to_left_run() {
  if (!left_) return false;
  const PlaceBefore before = place();
  is_another_run_ = true;
  host_.switcher().keep_lab_work(host_.session());
  host_.session() = *std::exchange(left_, nullptr);
  host_.run_list().forget_saved();
  moved(before);
  return true;
}

}  // namespace orrery::gui
