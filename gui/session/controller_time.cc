// Moves the cursor: Step, Back, Play and Undo, and the narration of the step at the cursor.
#include <algorithm>
#include <utility>

#include "base/text.h"
#include "explain/narration/change_log.h"
#include "explain/narration/lock_holders.h"
#include "explain/narration/step_granularity.h"
#include "explain/result/client_harm.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/main_event.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/waiting.h"
#include "script/console/debugger/line_session.h"
#include "sim/world_lookups.h"

namespace orrery::gui {

namespace {

narration::Rank limit_of(scene::StepGranularity detail) {
  if (detail == scene::StepGranularity::Engineer) return narration::Rank::Quiet;
  return detail == scene::StepGranularity::Storage ? narration::Rank::Storage
                                                   : narration::Rank::Story;
}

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

bool Controller::step() {
  if (detail_ == scene::StepGranularity::Notable) return step_notable();
  if (detail_ == scene::StepGranularity::Engineer)
    return execute(timeline().at_tip() ? "step phase" : "forward");
  return step_as_planned();
}

bool Controller::step_as_planned() {
  if (is_busy()) return false;
  // If an external node has not answered, `step` must run so that it reports the problem.
  if (timeline().at_tip() && world().awaited_program() != 0) return execute("step 1");
  const StepSize size = size_of(detail_, limit_of(detail_));
  const bool is_new = timeline().at_tip();
  const StepPlan plan = is_new
                            ? plan_new_steps(timeline(), session().interpreter().programs(), size)
                            : plan_forward(timeline(), branch_summary(), size);
  if (plan.steps > 0 && !execute(text("{} {}", is_new ? "step" : "forward", plan.steps)))
    return false;
  if (plan.events != 1 && !interpreter().break_met()) report_step(plan.events);
  return plan.steps > 0;
}

void Controller::report_step(std::size_t events) {
  stepped_events_ = events;
  narrate_again();
  notify(Change::Cursor);
}

bool Controller::step_to(narration::Rank rank) {
  if (is_busy()) return false;
  if (!timeline().at_tip()) {
    return execute(text(
        "forward {}",
        recorded_stop_after(branch_summary(), position(), size_of(detail_, rank)) - position()));
  }
  const narration::StepPress press = narration::look_ahead(world(),
                                                           size_of(detail_, rank).stops_at_changes
                                                               ? narration::StepPress::to_change()
                                                               : narration::StepPress(rank),
                                                           session().interpreter().programs());
  // If an external node has not answered, `step` must run so that it reports the problem.
  const bool waits = world().awaited_program() != 0;
  if (press.steps() > 0 || waits) {
    const bool done = execute(text("step {}", std::max<std::size_t>(press.steps(), 1)));
    if (done && press.end() == narration::StepPress::End::Idle) report_step(0);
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
  // After a long command the summary catches up in slices, and its last stop may be thousands of steps back.
  const bool is_summarized = branch_summary().ranks().size() >= position();
  if (detail_ == scene::StepGranularity::Engineer || !is_summarized) return execute("back");
  const StepSize size = size_of(detail_, limit_of(detail_));
  return execute(text("back {}", plan_back(timeline(), branch_summary(), size).steps));
}

std::optional<int> Controller::play_tick(std::size_t end) {
  if (is_busy() || position() >= end) return std::nullopt;
  // Even by phase, Play passes heartbeats.
  const narration::Rank limit = std::min(limit_of(detail_), narration::Rank::Detail);
  const PlayTick tick = play_pace_.next_tick(timeline(), interpreter().programs(), limit, end);
  // With every member down, Play waits for a restart.
  if (tick.steps == 0) return tick.millis;
  const std::size_t from = position();
  const std::size_t length = branch().length();
  // Unlike `forward`, `continue` stops at breakpoints in recorded history.
  const bool done = execute_quietly(text("continue steps {}", tick.steps));
  played_ += branch().length() - length;
  const bool goes_on = done && position() != from && position() < end && !interpreter().break_met();
  return goes_on ? std::optional(tick.millis) : std::nullopt;
}

void Controller::end_play() {
  if (played_ > 0) echo(text("step {}", std::exchange(played_, 0)));
}

const CursorNarration& Controller::cursor_narration() const {
  if (cursor_narration_) return *cursor_narration_;
  CursorNarration& out = cursor_narration_.emplace(narrate_cursor());
  if (stepped_events_ > 1U && explainer_->headline_link() == nullptr) {
    out.telling.sentence.why =
        text("This is the last of {} such events in a row.", *stepped_events_);
  }
  // Otherwise the panels would turn to another member at each heartbeat and tick.
  const bool is_passing = out.telling.sentence.rank == narration::Rank::Quiet &&
                          !narrates_exact_step_ && explainer_->headline_link() == nullptr;
  if (is_passing || out.evidence.subject == 0) out.evidence.subject = subject_before(out.position);
  return out;
}

std::uint32_t Controller::subject_before(std::size_t step) const {
  constexpr narration::Rank kLimit = narration::Rank::Detail;
  const std::size_t earlier = branch_summary().stop_before(step, kLimit);
  if (earlier != earlier_subject_.first) {
    earlier_subject_ = {
        earlier, narration_of_step(timeline(), branch_summary(), earlier, kLimit).evidence.subject};
  }
  return earlier_subject_.second;
}

CursorNarration Controller::narrate_cursor() const {
  using narration::Rank;
  if (const explain::WhyLink* link = explainer_->headline_link()) {
    CursorNarration out = narration_of_step(timeline(), branch_summary(), position(), Rank::Quiet);
    narration::Sentence& sentence = out.telling.sentence;
    if (sentence.text != link->sentence || link->is_tested())
      sentence.why = scene::with_quotes(link->test);
    if (scene::is_alarming(*link)) sentence.tone = narration::Tone::Lost;
    sentence.text = scene::with_quotes(link->sentence);
    out.evidence = explainer_->evidence_of(*link);
    return out;
  }
  if (std::string tried = scenario_panels_->headline(); !tried.empty()) {
    CursorNarration out = narration_of_step(timeline(), branch_summary(), position(), Rank::Quiet);
    out.telling.sentence.why = std::exchange(out.telling.sentence.text, std::move(tried));
    return out;
  }
  if (auto harm = narrate_client_harm()) return *std::move(harm);
  if (stepped_events_ == 0U) {
    return narrate_waiting(
        {.now = world(), .before = base_, .hidden_faults = lab_player_.hidden_faults()});
  }
  if (narrates_exact_step_) return narration_at_cursor(timeline(), branch_summary(), Rank::Quiet);
  if (!skipped_from_) return narrate_step_alone();
  // The summary of a long command catches up in slices, and the headline follows then.
  if (branch_summary().ranks().size() < position())
    return narration_at_cursor(timeline(), branch_summary(), limit_of(detail_));
  const std::size_t step = main_event(branch_summary(), *skipped_from_, position());
  return narration_of_step(timeline(), branch_summary(), step, limit_of(detail_));
}

namespace {

bool has_later_call(const sim::World& then, const sim::World& now,
                    const narration::Evidence& evidence) {
  const narration::NamedItem* named = evidence.find(narration::NamedItem::Kind::Client);
  if (named == nullptr) return false;
  const auto last_call = [&](const sim::World& world) -> std::uint64_t {
    const client::Client* one = sim::find_client(world, static_cast<std::uint32_t>(named->number));
    const auto* call = one == nullptr ? nullptr : one->calls().last();
    return call == nullptr || call->second.program != 0 ? 0 : call->first;
  };
  return last_call(now) > last_call(then);
}

}  // namespace

// What a client suffers is bigger news than an election. A lab's text decides for itself what the news is.
std::optional<CursorNarration> Controller::narrate_client_harm() const {
  if (document().lesson || pinned_ || narrates_exact_step_ || base_.steps() >= position() ||
      branch_summary().ranks().size() < position()) {
    return std::nullopt;
  }
  std::string harm = result::harm_between(base_, world()).sentence;
  auto step = static_cast<std::size_t>(base_.steps() + 1);
  std::size_t last = position();
  // A lock may have one holder again by now.
  const bool is_over = harm.empty();
  for (const narration::Landmark& mark : branch_summary().landmarks()) {
    if (!harm.empty() || mark.position > last) break;
    if (mark.kind != narration::kTwoHoldersMark || mark.position < step) continue;
    harm = mark.text;
    step = last = mark.position;
  }
  if (harm.empty()) return std::nullopt;
  sim::Timeline run = timeline();
  while (step < last) {
    const std::size_t middle = step + (last - step) / 2;
    if (result::harm_between(base_, run.world_at(middle)).sentence == harm) {
      last = middle;
    } else {
      step = middle + 1;
    }
  }
  CursorNarration out =
      narration_of_step(timeline(), branch_summary(), step, narration::Rank::Quiet);
  narration::Sentence& sentence = out.telling.sentence;
  sentence.why = std::exchange(sentence.text, harm);
  // The client's card may show a later request by now.
  if (is_over || has_later_call(run.world_at(step), world(), out.evidence)) {
    sentence.text = "Earlier: " + harm;
    sentence.why.clear();
  }
  sentence.tone = narration::Tone::Lost;
  return out;
}

// Step stops at a change even if its step is a minor one, and the headline must then be about that step.
CursorNarration Controller::narrate_step_alone() const {
  const bool is_at_minor_change = detail_ == scene::StepGranularity::Change &&
                                  branch_summary().changes().has_change_at(position()) &&
                                  branch_summary().ranks()[position() - 1] > narration::Rank::Story;
  return narration_at_cursor(timeline(), branch_summary(),
                             is_at_minor_change ? narration::Rank::Quiet : limit_of(detail_));
}

// The branch summary has caught up.
void Controller::follow_summary() {
  narrate_again();
  notify(Change::History);
}

// Why? asks about what the headline says, so it must follow when the headline turns to another step.
void Controller::narrate_again() {
  const std::optional<CursorNarration> before = std::exchange(cursor_narration_, std::nullopt);
  if (!explainer_->is_open()) return;
  if (!before || before->position != cursor_narration().position) explainer_->follow_cursor();
}

std::string Controller::headline_moment() const {
  const std::size_t step = cursor_narration().position;
  return step == 0 || step == position() ? "" : "at step " + scene::with_commas(step);
}

scene::SourceLink Controller::headline_source() const {
  if (const explain::WhyLink* link = explainer_->headline_link()) {
    scene::SourceLink own = scene::source_link(interpreter(), link->file, link->line);
    if (!own.text.empty()) return own;
  }
  return scene::source_link(interpreter(), headline_source_step());
}

std::string Controller::headline_source_label(const scene::SourceLink& link) const {
  const bool is_wanted = detail_ == scene::StepGranularity::Engineer || interpreter().break_met() ||
                         explainer_->headline_link() != nullptr ||
                         !world().config().program.empty();
  // After a line step, Source stands at another line of this step.
  const bool differs = interpreter().lines().has_stepped() && !interpreter().break_met();
  return (is_wanted && !differs) || link.text.empty() ? link.text : "Code";
}

// A program's handler runs in a minor step of its own.
std::size_t Controller::headline_source_step() const {
  const bool is_program_step = !world().config().program.empty() && !skipped_from_;
  return is_program_step ? position() : cursor_narration().position;
}

std::vector<SmallerStep> Controller::smaller_steps() const {
  return steps_along(timeline(), branch_summary(), cursor_narration().position, limit_of(detail_));
}

bool Controller::jump(std::size_t position) {
  return execute(text("jump {}", position));
}

bool Controller::go_to_violation(std::size_t position) {
  // In a student's Raft, the step that violates an invariant usually runs correct code.
  if (const std::string command = explainer_->open_failure(position); !command.empty())
    return execute(command);
  if (!jump(position)) return false;
  // The violating step is often a minor one, and the last narrated step may belong to a healthy member.
  narrates_exact_step_ = true;
  cursor_narration_.reset();
  const std::uint32_t owner =
      position == 0 ? 0U : scene::mark_of(timeline().action_before(position)).owner;
  // Unlike a selection, this lasts only until the next command.
  select({});
  if (owner != 0) held_members_ = std::array{owner, owner};
  notify(Change::Cursor);
  return true;
}

bool Controller::undo() {
  if (is_busy()) return false;
  if (document().undo_stack.empty() && session().scenario().can_undo())
    return execute("scenario undo");
  if (document().undo_stack.empty() && left_) {
    const Place before = place();
    is_another_run_ = true;
    keep_lab_work(session());
    session() = *std::exchange(left_, nullptr);
    runs_.forget_saved();
    moved(before);
    return true;
  }
  if (document().undo_stack.empty() && policy_.undo_reopens_last_run &&
      runs_.find(runs_.previous()) != nullptr) {
    return switch_run(runs_.previous());
  }
  if (document().undo_stack.empty()) {
    say(LineKind::Note, "There is nothing to undo.");
    notify(Change::Console);
    return false;
  }
  return return_to_last(*this, document().undo_stack, document().redo_stack);
}

bool Controller::redo() {
  if (is_busy()) return false;
  if (!document().redo_stack.empty())
    return return_to_last(*this, document().redo_stack, document().undo_stack);
  if (session().scenario().can_redo()) return execute("scenario redo");
  note("There is nothing to redo.");
  return false;
}

}  // namespace orrery::gui
