#include "script/console/run_stepper.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/show/describe.h"
#include "script/console/show/history_terms.h"
#include "script/console/show/program_tracer.h"
#include "script/console/step_printer.h"
#include "script/language/expression/cancellation.h"
#include "script/language/text/duration.h"
#include "script/requests/recorded_requests.h"
#include "sim/armed_crash.h"

namespace orrery::script {

namespace {

// The maximum number of actions per command.
constexpr std::uint64_t kBudget = 2'000'000;
// The number of actions between two checks for cancellation.
constexpr std::uint64_t kUnseen = 16;

}  // namespace

void RunStepper::begin_line(std::string line) {
  line_ = std::move(line);
  line_marked_ = false;
}

// Only a line that became an action is marked, and that action has just been performed.
void RunStepper::mark_line(sim::BranchId before) {
  if (line_marked_) return;
  const sim::BranchId now = timeline().branch();
  if (now != before) note(text("a new branch: {}", timeline().branches()[now].name));
  edit_timeline().mark_last(line_);
  line_marked_ = true;
}

Result<void> RunStepper::perform(const sim::Action& action, std::vector<std::string>* notes) {
  if (world().steps() % kUnseen == 0 && !may_go_on()) return stopped();
  if (CancellationScope::is_canceling()) return stopped();
  if (const auto crash = sim::crash_instead_of(world(), action); !crash.empty()) {
    Result<void> done;
    for (std::size_t i = 0; done && i < crash.size(); ++i) done = perform(crash[i], notes);
    return done;
  }
  std::optional<StepPrinter> printer;
  if (!observer_.before) printer.emplace(world(), action);
  if (!printer) observer_.before(world(), action);
  const sim::BranchId branch = timeline().branch();
  if (!breakpoints().empty()) breakpoint_set().before_step(world(), action, tracer());
  const bool is_broken = breaks_connection(world(), action);
  const auto done = edit_timeline().perform(action, notes);
  if (!done) return done;
  mark_line(branch);
  live().collect_responses(timeline());
  printer ? printer->print(world(), outcome()) : observer_.after(world(), action);
  check_breakpoints(*this);
  const auto watched = watch_invariants();
  if (is_broken) {
    for (const PlainCommand& end : ends_of_recorded_watches(world(), action))
      (void)inject(due_fault(end, world()));
  }
  if (watched) return carry_out_conditions(process_program_replies(notes));
  // A fault whose event is this step would otherwise never fire.
  if (!has_old_endings(world()) && world().awaited_program() == 0) (void)carry_out_conditions({});
  return watched;
}

Result<void> RunStepper::add_invariant(std::string name, Expression invariant) {
  if (auto checked = check_messages_in(invariant, world()); !checked) return checked;
  const auto added = monitor().add({.name = std::move(name),
                                    .invariant = std::move(invariant),
                                    .added_at = timeline().position()});
  return added ? watch_invariants() : added;
}

Result<void> RunStepper::watch_invariants() {
  return invariants().empty() ? Result<void>() : monitor().check_step(timeline(), tracer());
}

// One fault may make the next one's condition true.
Result<void> RunStepper::carry_out_conditions(Result<void> before) {
  if (!before || conditions().empty()) return before;
  Result<void> out;
  for (const DueFault& one : conditions().due(world(), &timeline())) {
    const auto done = inject(one);
    if (!done && (done.error().code != Errc::Expectation || has_old_endings(world()))) return done;
    if (out) out = done;
  }
  return out;
}

// A fault that cannot strike is no error of the command that happens to be running. One that violates an invariant
// still strikes in full.
Result<void> RunStepper::inject(const DueFault& fault) {
  FiredFault fired{.at = timeline().position(), .line = fault.line, .armed_by = fault.armed_by};
  if (!fault.actions) {
    if (has_old_endings(world())) return fail(fault.actions.error());
    fired.error = fault.actions.error().detail;
    note(text("`{}` was due now, but cannot run: {}", fault.line, fired.error));
    conditions().note_fired(std::move(fired), timeline());
    return {};
  }
  if (!fault.line.starts_with("lease ")) note(text("now: {}", fault.line));
  fired.actions = fault.actions->all.size();
  conditions().note_fired(std::move(fired), timeline());
  Result<void> out;
  for (const sim::Action& action : fault.actions->all) {
    const auto done = perform(action);
    if (!done && (done.error().code != Errc::Expectation || has_old_endings(world()))) return done;
    if (out) out = done;
  }
  conditions().checkpoint(timeline());
  return out;
}

Result<void> RunStepper::process_program_replies(std::vector<std::string>* notes) {
  while (const std::uint32_t no = world().awaited_program()) {
    const auto reply = programs().ask(world(), no);
    if (!reply) return fail(reply.error());
    tracer().forget_refusal();
    const auto done = perform(*reply, notes);
    if (!done) return done;
  }
  return {};
}

std::optional<sim::Action> RunStepper::next_action() const {
  // A running member ticks this often, so a wait is needed only while all are down or paused.
  constexpr Nanos kSlack = millis(100);
  if (conditions().endings().empty() || has_old_endings(world())) return world().next();
  const Nanos end = conditions().endings().first();
  const auto due = world().next_due();
  if (const auto renewal = conditions().endings().next_renewal();
      renewal && (!due || *due > std::max(*renewal, world().now())) &&
      *renewal <= end + kSlack.value())
    return sim::Wait{.until = std::max(*renewal, world().now())};
  if (due && *due <= end + kSlack.value()) return world().next();
  return sim::Wait{.until = end};
}

Result<RunStop> RunStepper::advance(const RunGoal& goal, std::optional<Nanos> until) {
  for (std::uint64_t steps = 0; !has_reached(*this, goal); ++steps) {
    const auto processed = process_program_replies();
    if (!processed) return fail(processed.error());
    const auto next = next_action();
    if (!next) return RunStop::NothingLeft;
    const auto* wait = get_if<sim::Wait>(&*next);
    if (until && (wait != nullptr ? wait->until : *world().next_due()) > *until)
      return RunStop::TimeUp;
    if (steps == kBudget) return RunStop::Budget;
    const auto done = perform(*next);
    if (!done) return fail(done.error());
    if (break_met()) return RunStop::Break;
  }
  return RunStop::Reached;
}

std::unexpected<Error> RunStepper::stopped() const {
  return fail(Errc::Budget, text("the command was stopped at step {}, at virtual time {}",
                                 timeline().position(), clock_text(world().now())));
}

std::unexpected<Error> RunStepper::out_of_budget(std::string_view what) const {
  return fail(
      Errc::Budget,
      text("{}: did not finish within the limit of {} simulation steps; stopped at virtual time {}",
           what, kBudget, clock_text(world().now())));
}

// Prints the step's number, time and action, followed by its effects.
Result<void> RunStepper::perform_aloud(const sim::Action& action) {
  if (auto crash = sim::crash_instead_of(world(), action); !crash.empty())
    return perform_aloud(Result<Actions>(Actions{.all = std::move(crash)}));
  const std::string what = describe(world(), action);
  std::vector<std::string> notes;
  const std::size_t at = outcome().pieces.size();
  const auto done = perform(action, &notes);
  std::string lines = text("{:>6} {}  {}\n", world().steps(), clock_text(world().now()), what);
  for (const std::string& one : notes) lines += text("{:>18}- {}\n", "", one);
  // This goes before any client output that the action caused.
  const bool happened = done || break_met() || outcome().pieces.size() > at;
  if (happened) {
    outcome().pieces.insert(outcome().pieces.begin() + static_cast<std::ptrdiff_t>(at),
                            Piece{Piece::Kind::Output, std::move(lines)});
  }
  return done;
}

Result<void> RunStepper::perform_aloud(const Result<Actions>& actions) {
  if (!actions) return fail(actions.error());
  if (!actions->notice.empty()) note(actions->notice);
  if (actions->all.empty() && !actions->already.empty()) note(actions->already);
  for (const sim::Action& action : actions->all) {
    auto done = perform_aloud(action);
    if (!done) return done;
  }
  return {};
}

Result<void> RunStepper::begin_live_line() {
  if (!timeline().at_tip()) {
    const auto forked = edit_timeline().start_branch("");
    if (!forked) return forked;
  }
  live() = LiveBranch(timeline().branch());
  return {};
}

Outcome RunStepper::let_in(const sim::Action& action, std::string line) {
  const bool is_there = live().has_cursor_at_tip(timeline());
  outcome() = {};
  breakpoint_set().on_new_command();
  begin_line(std::move(line));
  const std::string here = timeline().branches()[timeline().branch()].name;
  const std::size_t position = timeline().position();
  if (!is_there) {
    check(edit_timeline().switch_to(live().name(timeline())).has_value(), "the live branch exists");
    on_cursor_moved();
  }
  const auto done = perform(action);
  if (!is_there) {
    check(edit_timeline().switch_to(here) && edit_timeline().jump(position),
          "the cursor's place is still there");
    on_cursor_moved();
  }
  return take_outcome(done);
}

}  // namespace orrery::script
