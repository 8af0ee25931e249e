#include "script/console/interpreter.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "script/console/debugger/exercise_source.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/debugger/line_session.h"
#include "script/console/hidden_rule.h"
#include "script/console/member_references.h"
#include "script/console/password_hashing.h"
#include "script/console/show/describe.h"
#include "script/console/show/history_terms.h"
#include "script/console/show/program_tracer.h"
#include "script/console/show/world_terms.h"
#include "script/console/step_printer.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/duration.h"
#include "sim/armed_crash.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// The maximum number of actions per command.
constexpr std::uint64_t kBudget = 2'000'000;
// The number of actions between two checks for cancellation.
constexpr std::uint64_t kUnseen = 16;

}  // namespace

std::string output_of(const Outcome& outcome) {
  std::string out;
  for (const Piece& piece : outcome.pieces) {
    if (piece.kind == Piece::Kind::Output || piece.kind == Piece::Kind::Error) out += piece.text;
  }
  return out;
}

Interpreter::Interpreter() = default;
Interpreter::Interpreter(sim::Timeline timeline) : timeline_(std::move(timeline)) {
  show_student_file();
}
Interpreter::Interpreter(const Interpreter& other) = default;
Interpreter::Interpreter(Interpreter&& other) noexcept = default;
Interpreter& Interpreter::operator=(const Interpreter& other) = default;
Interpreter& Interpreter::operator=(Interpreter&& other) noexcept = default;
Interpreter::~Interpreter() = default;

Outcome Interpreter::execute(const Command& command) {
  return execute(command, to_text(command.body));
}

Outcome Interpreter::execute(const Command& command, std::string line) {
  outcome_ = {};
  breakpoints_.on_new_command();
  begin_line(std::move(line));
  const auto* plain = get_if<PlainCommand>(&command.body);
  if (plain != nullptr) outcome_.move = plain->row->move;
  auto done = carry_out(command.body);
  if (has_trait(command.body, Trait::Nests)) outcome_.move = CursorMove::Skip;
  if (lines_ != nullptr) lines().after_command();
  if (!done && !place_of(done.error())) {
    done = fail_at(command.place, done.error().detail, done.error().code);
  }
  return take_outcome(done);
}

void Interpreter::begin_line(std::string line) {
  line_ = std::move(line);
  line_marked_ = false;
}

Outcome Interpreter::take_outcome(const Result<void>& done) {
  if (!done) outcome_.error = done.error();
  return std::move(outcome_);
}

Result<void> Interpreter::carry_out(const CommandBody& typed) {
  const auto act_on = [&](const auto& body) { return act(body); };
  if (!may_hold_password(typed)) return visit(act_on, typed);
  const auto hidden = without_passwords(typed, world());
  if (!hidden) return fail(hidden.error());
  if (*hidden != typed) line_ = to_text(*hidden);
  return visit(act_on, *hidden);
}

void Interpreter::adopt(sim::Timeline timeline, DebuggerSetup setup) {
  if (before_adopt_ != nullptr) before_adopt_(adopt_caller_, *this);
  timeline_ = std::move(timeline);
  edition_ = ++timelines_;
  ++adoptions_;
  show_student_file();
  end_live_line();
  conditions_.clear();
  last_request_ = {};
  marks_ = {};
  for (const TimelineMark& one : setup.marks) marks_.put(one);
  breakpoints_.replace_all(std::move(setup.breakpoints));
  pins_.replace_all(std::move(setup.pins));
  monitor_ = InvariantMonitor(std::move(setup.invariants), std::move(setup.violations));
  on_cursor_moved();
}

void Interpreter::show_starter_code(std::string_view name, std::string_view text) {
  if (debugger::linked_student_file() != nullptr) return;
  exercise_file_ = debugger::SourceFile::of_exercise("hand-out/" + std::string(name), text, false);
}

// The starter code stays for all the clusters of its lab, but a student's file only for as long as it runs.
void Interpreter::show_student_file() {
  if (const sim::StudentFunction* function = timeline_.config().function.get()) {
    exercise_file_ = debugger::SourceFile::of_exercise(function->file, function->source, true);
  } else if (debugger::linked_student_file() != nullptr) {
    exercise_file_ = debugger::linked_student_file();
  } else if (exercise_file_ != nullptr && exercise_file_->has_probes()) {
    exercise_file_.reset();
  }
}

// Only a line that became an action is marked, and that action has just been performed.
void Interpreter::mark_line(sim::BranchId before) {
  if (line_marked_) return;
  const sim::BranchId now = timeline_.branch();
  if (now != before) note(text("a new branch: {}", timeline_.branches()[now].name));
  timeline_.mark_last(line_);
  line_marked_ = true;
}

Result<void> Interpreter::perform(const sim::Action& action, std::vector<std::string>* notes) {
  if (look_up_ != nullptr && world().steps() % kUnseen == 0 && !look_up_(whose_)) return stopped();
  if (const auto crash = sim::crash_instead_of(world(), action); !crash.empty()) {
    Result<void> done;
    for (std::size_t i = 0; done && i < crash.size(); ++i) done = perform(crash[i], notes);
    return done;
  }
  std::optional<StepPrinter> printer;
  if (observer_.whose == nullptr) printer.emplace(world(), action);
  if (!printer) observer_.before(observer_.whose, world(), action);
  const sim::BranchId branch = timeline_.branch();
  if (!breakpoints().empty()) breakpoints_.before_step(world(), action, tracer());
  const auto done = timeline_.perform(action, notes);
  if (!done) return done;
  mark_line(branch);
  live_.collect_responses(timeline_);
  printer ? printer->print(world(), outcome_) : observer_.after(observer_.whose, world(), action);
  check_breakpoints(*this);
  const auto watched = watch_invariants();
  if (watched) return carry_out_conditions(process_program_replies(notes));
  // A fault whose event is this step would otherwise never fire.
  if (!has_old_endings(world()) && world().awaited_program() == 0) (void)carry_out_conditions({});
  return watched;
}

Result<void> Interpreter::add_invariant(std::string name, Expression invariant) {
  if (auto checked = check_messages_in(invariant, world()); !checked) return checked;
  const auto added = monitor_.add({.name = std::move(name),
                                   .invariant = std::move(invariant),
                                   .after_breakpoint = breakpoints_.last_number(),
                                   .added_at = timeline_.position()});
  return added ? watch_invariants() : added;
}

Result<void> Interpreter::watch_invariants() {
  return invariants().empty() ? Result<void>() : monitor_.check_step(timeline_, tracer());
}

// One fault may make the next one's condition true.
Result<void> Interpreter::carry_out_conditions(Result<void> before) {
  if (!before || conditions_.empty()) return before;
  Result<void> out;
  for (const DueFault& one : conditions_.due(world(), &timeline_)) {
    const auto done = inject(one);
    if (!done && (done.error().code != Errc::Expectation || has_old_endings(world()))) return done;
    if (out) out = done;
  }
  return out;
}

// A fault that cannot strike is no error of the command that happens to be running. One that violates an invariant
// still strikes in full.
Result<void> Interpreter::inject(const DueFault& fault) {
  FiredFault fired{.at = timeline_.position(), .line = fault.line, .armed_by = fault.armed_by};
  if (!fault.actions) {
    if (has_old_endings(world())) return fail(fault.actions.error());
    fired.error = fault.actions.error().detail;
    note(text("`{}` was due now, but cannot run: {}", fault.line, fired.error));
    conditions_.note_fired(std::move(fired), timeline_);
    return {};
  }
  note(text("now: {}", fault.line));
  fired.actions = fault.actions->all.size();
  conditions_.note_fired(std::move(fired), timeline_);
  Result<void> out;
  for (const sim::Action& action : fault.actions->all) {
    const auto done = perform(action);
    if (!done && (done.error().code != Errc::Expectation || has_old_endings(world()))) return done;
    if (out) out = done;
  }
  conditions_.checkpoint(timeline_);
  return out;
}

ProgramTracer& Interpreter::tracer() const {
  if (!tracer_) tracer_ = std::make_shared<ProgramTracer>(programs_);
  tracer_->follow(timelines_, timeline_.branch());
  return *tracer_;
}

Result<void> Interpreter::process_program_replies(std::vector<std::string>* notes) {
  while (const std::uint32_t no = world().awaited_program()) {
    const auto reply = programs_.ask(world(), no);
    if (!reply) return fail(reply.error());
    tracer().forget_refusal();
    const auto done = perform(*reply, notes);
    if (!done) return done;
  }
  return {};
}

std::optional<sim::Action> Interpreter::next_action() const {
  // A running member ticks this often, so a wait is needed only while all are down or paused.
  constexpr Nanos kSlack = millis(100);
  if (conditions_.endings().empty() || has_old_endings(world())) return world().next();
  const Nanos end = conditions_.endings().first();
  const auto due = world().next_due();
  if (due && *due <= end + kSlack.value()) return world().next();
  return sim::Wait{.until = end};
}

Result<RunStop> Interpreter::advance(const RunGoal& goal, std::optional<Nanos> until) {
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

tl::unexpected<Error> Interpreter::stopped() const {
  return fail(Errc::Budget, text("the command was stopped at step {}, at virtual time {}",
                                 timeline_.position(), clock_text(world().now())));
}

tl::unexpected<Error> Interpreter::out_of_budget(std::string_view what) const {
  return fail(
      Errc::Budget,
      text("{}: did not finish within the limit of {} simulation steps; stopped at virtual time {}",
           what, kBudget, clock_text(world().now())));
}

// Prints the step's number, time and action, followed by its effects.
Result<void> Interpreter::perform_aloud(const sim::Action& action) {
  if (auto crash = sim::crash_instead_of(world(), action); !crash.empty())
    return perform_aloud(Result<Actions>(Actions{.all = std::move(crash)}));
  const std::string what = describe(world(), action);
  std::vector<std::string> notes;
  const std::size_t at = outcome_.pieces.size();
  const auto done = perform(action, &notes);
  std::string lines = text("{:>6} {}  {}\n", world().steps(), clock_text(world().now()), what);
  for (const std::string& one : notes) lines += text("{:>18}- {}\n", "", one);
  // This goes before any client output that the action caused.
  const bool happened = done || break_met() || outcome_.pieces.size() > at;
  if (happened) {
    outcome_.pieces.insert(outcome_.pieces.begin() + static_cast<std::ptrdiff_t>(at),
                           Piece{Piece::Kind::Output, std::move(lines)});
  }
  return done;
}

Result<void> Interpreter::perform_aloud(const Result<Actions>& actions) {
  if (!actions) return fail(actions.error());
  if (!actions->notice.empty()) note(actions->notice);
  if (actions->all.empty() && !actions->already.empty()) note(actions->already);
  for (const sim::Action& action : actions->all) {
    auto done = perform_aloud(action);
    if (!done) return done;
  }
  return {};
}

Result<void> Interpreter::act(const Say& written) {
  const auto message = fill_in_values(*this, written.text);
  if (!message) return fail(message.error());
  say(Piece::Kind::Say, *message + "\n");
  return {};
}

Result<void> Interpreter::act(const Ask& written) {
  return question_.pose_written(*this, written);
}

Result<void> Interpreter::act(const PlainCommand& command) {
  const auto named = with_members_resolved(command, world());
  if (!named) return fail(named.error());
  if (*named) {
    line_ = to_text(**named);
    return act(**named);
  }
  const CommandRow& row = *command.row;
  // `rule` is refused, because its notice that a rule is already off would reveal the hidden one.
  if (row.name == "rule" && hides_rules(*this)) {
    return fail(Errc::InvalidState,
                "safety rules cannot be turned on or off in this lab, because its task is to find "
                "out which one is off");
  }
  const bool is_timed = command.arguments.has("PERIOD");
  if (!is_timed && (!row.is_fault() || conditions_.endings().empty())) return run_row(command);
  const sim::World before = world();
  const std::uint64_t violations = monitor_.user_violations();
  const auto done = run_row(without_duration(command));
  // A fault that has violated an invariant has struck all the same, and must end.
  const bool has_struck =
      done || (monitor_.user_violations() > violations && !has_old_endings(world()));
  if (!has_struck) return done;
  conditions_.endings().note(command, before, world().now());
  conditions_.checkpoint(timeline_);
  return done;
}

Result<void> Interpreter::run_row(const PlainCommand& command) {
  const CommandRow& row = *command.row;
  if (row.act != nullptr) {
    const auto begun = task_.as_begun(command.arguments);
    return begun ? row.act(*this, *begun) : fail(begun.error());
  }
  if (row.begin != nullptr) return begin(command);
  check(row.actions != nullptr, "a row of the table has a function");
  return perform_aloud(row.actions(world(), command.arguments));
}

// Executes a command line that is nested in another.
Result<void> Interpreter::perform_line(const Capture& at, std::string line) {
  const auto command = parse_command(line_at(at.place, line));
  if (!command) return fail(command.error());
  begin_line(std::move(line));
  return carry_out(command->body);
}

Result<void> Interpreter::repeat(std::uint64_t count, const Capture& line) {
  const Outcome before = outcome_;
  for (std::uint64_t turn = 1; turn <= count; ++turn) {
    if (look_up_ != nullptr && !look_up_(whose_)) return stopped();
    outcome_ = before;
    std::string one = line.text;
    for (std::size_t at = one.find('%'); at != std::string::npos; at = one.find('%', at)) {
      one.replace(at, 1, std::to_string(turn));
    }
    if (const auto done = perform_line(line, std::move(one)); !done) return done;
  }
  return {};
}

Result<void> Interpreter::quietly(const Capture& line) {
  auto done = perform_line(line, line.text);
  outcome_.quiet = true;
  outcome_.hush();
  return done;
}

Result<void> Interpreter::run_line(std::string line) {
  const auto printed = static_cast<std::ptrdiff_t>(outcome_.pieces.size());
  auto done = perform_line(Capture(), std::move(line));
  // Notes say which breakpoint stopped the line, and errors may be a member's panic.
  const auto kept_end =
      std::remove_if(outcome_.pieces.begin() + printed, outcome_.pieces.end(),
                     [](const Piece& piece) { return piece.kind == Piece::Kind::Output; });
  outcome_.pieces.erase(kept_end, outcome_.pieces.end());
  return done;
}

Result<void> Interpreter::run_command(const PlainCommand& command, std::string line) {
  begin_line(std::move(line));
  return command.row->begin != nullptr ? begin(command) : act(command);
}

Result<void> Interpreter::begin_live_line() {
  if (!timeline_.at_tip()) {
    const auto forked = timeline_.start_branch("");
    if (!forked) return forked;
  }
  live_ = LiveBranch(timeline_.branch());
  return {};
}

Outcome Interpreter::let_in(const sim::Action& action, std::string line) {
  const bool is_there = live_.has_cursor_at_tip(timeline_);
  outcome_ = {};
  breakpoints_.on_new_command();
  begin_line(std::move(line));
  const std::string here = timeline_.branches()[timeline_.branch()].name;
  const std::size_t position = timeline_.position();
  if (!is_there) {
    check(timeline_.switch_to(live_.name(timeline_)).has_value(), "the live branch exists");
    on_cursor_moved();
  }
  const auto done = perform(action);
  if (!is_there) {
    check(timeline_.switch_to(here) && timeline_.jump(position),
          "the cursor's place is still there");
    on_cursor_moved();
  }
  return take_outcome(done);
}

Outcome Interpreter::install(const LoadMember& load, const disk::Disk& disk) {
  outcome_ = {};
  begin_line(text("load {} {}", load.member, word_text(load.folder)));
  return take_outcome(start_from(load, disk));
}

Result<void> Interpreter::start_from(const LoadMember& load, const disk::Disk& disk) {
  const std::uint32_t no = member_number(world(), load.member);
  if (no == 0) return fail(Errc::NotFound, text("there is no member {}", load.member));
  const auto installed = perform(sim::Install{.member = no, .archive = datadir::Archive(disk)});
  if (!installed) return installed;
  const auto started = perform(sim::Restart{.member = no});
  if (!started) return started;
  if (!world().member(no).up()) return {};
  const server::VolatileState& memory = world().member(no).running();
  note(text("{} starts from {}: revision {}, consistent index {}", load.member, load.folder,
            memory.store.current_revision(), memory.consistent.value()));
  return {};
}

}  // namespace orrery::script
