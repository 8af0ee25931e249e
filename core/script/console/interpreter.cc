#include "script/console/interpreter.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "script/console/client_submission.h"
#include "script/console/hidden_rule.h"
#include "script/console/member_references.h"
#include "script/console/panic_cause.h"
#include "script/console/password_hashing.h"
#include "script/console/show/describe.h"
#include "script/console/show/program_tracer.h"
#include "script/console/show/quiescence_check.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/etcdctl/etcdctl.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// The maximum number of actions per command.
constexpr std::uint64_t kBudget = 2'000'000;
// The number of actions between two checks for cancellation.
constexpr std::uint64_t kUnseen = 16;

// Whether the program has finished starting up and is now waiting, for example with its lock held or its watch open.
bool rests(const client::Client& client, const client::Program& program) {
  const auto is_open = [&](std::uint64_t watch) {
    const client::Watch* found = client.watches().find(watch);
    return found != nullptr && found->state == client::Watch::State::Open;
  };
  return visit(
      Overloaded{
          [&](const client::LockHold& hold) {
            if (hold.phase == client::LockHold::Phase::Held) return true;
            return hold.phase == client::LockHold::Phase::WatchOwner && is_open(hold.awaited);
          },
          [&](const client::Observe& observe) { return is_open(observe.watch); },
          [&](const client::ListWatch& list) { return !list.listing && is_open(list.watch); },
          [&](const client::KeepAlive&) { return !program.lines.empty(); },
          [&](const client::Monkey& monkey) { return monkey.operations == 0 && monkey.done > 0; },
          [&](const client::Transfer&) { return false; }},
      program.work);
}

}  // namespace

std::string output_of(const Outcome& outcome) {
  std::string out;
  for (const Piece& piece : outcome.pieces) {
    if (piece.kind == Piece::Kind::Output || piece.kind == Piece::Kind::Error) out += piece.text;
  }
  return out;
}

Interpreter::Interpreter() = default;
Interpreter::Interpreter(sim::Timeline timeline) : timeline_(std::move(timeline)) {}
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
  break_met_ = false;
  begin_line(std::move(line));
  auto done = carry_out(command.body);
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
  ++timelines_;
  end_live_line();
  conditions_.clear();
  violations_ = 0;
  ledger_ = {};
  last_ = std::monostate();
  marks_.clear();
  for (const TimelineMark& one : setup.marks) marks_.put(one.name, {one.branch, one.position});
  breakpoints_ = std::move(setup.breakpoints);
  for (const Breakpoint& one : breakpoints_) next_break_ = std::max(next_break_, one.number + 1);
  pins_ = std::move(setup.pins);
  for (const Pin& one : pins_) next_pin_ = std::max(next_pin_, one.number + 1);
  invariants_ = std::move(setup.invariants);
  relight();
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
  // The client that this action may deliver to. A client's own command counts, since resuming reads buffered events.
  const server::Address party = place_of_action(action);
  const std::uint32_t client_id = party.kind == server::Address::Kind::Client ? party.no : 0;
  const auto* found = client_id == 0 ? nullptr : sim::find_client(world(), client_id);
  const client::Client before = found == nullptr ? client::Client() : *found;
  std::vector<server::Status> statuses_before = statuses();
  // A start that fails is news even if the last one failed too.
  std::uint32_t started = 0;
  if (const auto* join = get_if<sim::Join>(&action)) started = join->member;
  if (const auto* restart = get_if<sim::Restart>(&action)) started = restart->member;
  if (started != 0 && started <= statuses_before.size())
    statuses_before[started - 1] = server::Status::Down;
  const sim::BranchId branch = timeline_.branch();
  for (Breakpoint& one : breakpoints_) {
    one.at_cursor.is_matching_step = is_matching_step(one.trigger, world(), action, tracer());
  }
  const auto done = timeline_.perform(action, notes);
  if (!done) return done;
  mark_line(branch);
  if (live_line_ == timeline_.branch()) {
    const auto& new_responses = world().external_responses();
    external_responses_.insert(external_responses_.end(), new_responses.begin(),
                               new_responses.end());
  }
  const auto* now = client_id == 0 ? nullptr : sim::find_client(world(), client_id);
  if (now != nullptr) print_arrivals(before, *now);
  print_panics(statuses_before);
  check_breakpoints();
  if (const auto watched = watch_invariants(); !watched) return watched;
  return carry_out_conditions(process_program_replies(notes));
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

std::vector<server::Status> Interpreter::statuses() const {
  std::vector<server::Status> out;
  out.reserve(world().member_count());
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    out.push_back(world().member(no).status());
  }
  return out;
}

void Interpreter::print_panics(const std::vector<server::Status>& before) {
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    const server::Member& member = world().member(no);
    const bool is_unchanged = no <= before.size() && before[no - 1] == member.status();
    if (member.status() != server::Status::Panicked || is_unchanged) continue;
    if (invariants::has_exited(member)) {
      outcome_.add(Piece::Kind::Output, text("n{} stopped: {}\n", no, member.panic_text()),
                   Piece::Wording::Free);
      continue;
    }
    // An external node's failure is already a complete sentence.
    const std::string head = member.program() == nullptr ? text("n{} panicked: ", no) : "";
    say(Piece::Kind::Error, text("{}{}\n", head, member.panic_text()));
    if (std::string cause = panic_cause_text(member); !cause.empty()) note(std::move(cause));
  }
}

void Interpreter::say_printed(const Printed& printed) {
  say(Piece::Kind::Output, printed.out);
  say(Piece::Kind::Error, printed.err);
  outcome_.exit_status = printed.exit_status;
}

// `before`: null when the watch is new.
void Interpreter::print_watch(const client::Watch* before, const client::Watch& after) {
  if (after.program != 0) return;
  for (std::size_t i = before == nullptr ? 0 : before->responses.size(); i < after.responses.size();
       ++i) {
    say_printed(print_response(after, after.responses[i]));
  }
  const bool broke = after.state == client::Watch::State::Resuming;
  if (!broke || before == nullptr || before->state == after.state) return;
  note(text("{}: the connection to n{} broke; it resumes at n{} from revision {}", after.name,
            before->via, after.via, after.next_revision));
}

void Interpreter::print_arrivals(const client::Client& before, const client::Client& after) {
  for (const auto& [number, open] : before.open_calls()) {
    if (after.open_calls().contains(number)) continue;
    const client::Call& call = *after.calls().find(number);
    if (call.program == 0) say_printed(print_call(call, world().config().places));
  }
  using client::Poll;
  using client::Watch;
  difference(before.watches(), after.watches(),
             [&](std::uint64_t, const Watch* old, const Watch* watch) {
               if (watch != nullptr) print_watch(old, *watch);
             });
  for (const auto& [number, program] : after.programs()) {
    const client::Program* old = before.programs().find(number);
    print_program(program, old == nullptr ? 0 : old->lines.size());
  }
  difference(before.polls(), after.polls(), [&](std::uint64_t, const Poll* old, const Poll* poll) {
    if (poll == nullptr) return;
    for (std::size_t i = old == nullptr ? 0 : old->answers.size(); i < poll->answers.size(); ++i) {
      print(v2watch::body_text(poll->answers[i]));
    }
  });
}

bool Interpreter::reached_point(const AtPoint& goal) {
  const auto next = world().next();
  const auto* lane = next ? get_if<sim::RunLane>(&*next) : nullptr;
  if (lane == nullptr || lane->member != goal.member) return false;
  return server::is_at(world().member(goal.member), lane->lane, goal.point,
                       world().settings_of(goal.member));
}

bool Interpreter::reached(const Goal& goal) {
  if (holds_alternative<Settled>(goal)) return is_settled(world());
  if (const auto* call = get_if<Answered>(&goal)) {
    return !sim::find_client(world(), call->client)->open_calls().contains(call->call);
  }
  if (const auto* decided = get_if<WatchDecided>(&goal)) {
    const client::Watch* watch = find_watch(world(), decided->name).watch;
    if (watch == nullptr) return true;
    const bool open = watch->state == client::Watch::State::Open;
    return decided->ended ? !open : watch->state != client::Watch::State::Opening;
  }
  if (const auto* program = get_if<ProgramRests>(&goal)) {
    const FoundProgram found = find_program(world(), program->name);
    if (found.program == nullptr || found.program->over) return true;
    return !program->ended && rests(*sim::find_client(world(), found.client), *found.program);
  }
  if (const auto* holds_goal = get_if<Holds>(&goal)) {
    return holds(holds_goal->goal, terms(holds_goal->goal)).value_or(false);
  }
  if (const auto* point = get_if<AtPoint>(&goal)) return reached_point(*point);
  return false;
}

// etcdctl's own programs print bare lines, as in their own terminal. The others prefix their name.
void Interpreter::print_program(const client::Program& program, std::size_t known) {
  const bool bare = holds_alternative<client::LockHold>(program.work) ||
                    holds_alternative<client::Observe>(program.work) ||
                    holds_alternative<client::KeepAlive>(program.work);
  for (std::size_t i = known; i < program.lines.size(); ++i) {
    const client::ProgramLine& line = program.lines[i];
    say(line.is_error ? Piece::Kind::Error : Piece::Kind::Output,
        (bare ? "" : program.name + ": ") + line.text + "\n");
  }
  if (program.over && known < program.lines.size()) outcome_.exit_status = program.status;
}

Result<Interpreter::Stop> Interpreter::advance(const Goal& goal, std::optional<Nanos> until) {
  for (std::uint64_t steps = 0; !reached(goal); ++steps) {
    const auto processed = process_program_replies();
    if (!processed) return fail(processed.error());
    const auto next = world().next();
    if (!next) return Stop::NothingLeft;
    if (until && *world().next_due() > *until) return Stop::TimeUp;
    if (steps == kBudget) return Stop::Budget;
    const auto done = perform(*next);
    if (!done) return fail(done.error());
    if (break_met_) return Stop::Break;
  }
  return Stop::Reached;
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
  const std::string what = describe(world(), action);
  std::vector<std::string> notes;
  const std::size_t at = outcome_.pieces.size();
  const auto done = perform(action, &notes);
  std::string lines = text("{:>6} {}  {}\n", world().steps(), clock_text(world().now()), what);
  for (const std::string& one : notes) lines += text("{:>18}- {}\n", "", one);
  // This goes before any client output that the action caused.
  const bool happened = done || break_met_ || outcome_.pieces.size() > at;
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
  if (row.act != nullptr) {
    const auto begun = as_begun(command.arguments);
    return begun ? row.act(*this, *begun) : fail(begun.error());
  }
  if (row.begin != nullptr) return begin(command);
  check(row.actions != nullptr, "a row of the table has a function");
  return perform_aloud(row.actions(world(), command.arguments));
}

Result<Expression> Interpreter::as_begun(const Expression& expression) const {
  const bool asks = std::ranges::any_of(expression.nodes, [](const ExpressionNode& node) {
    return holds_alternative<AtStart>(node.what);
  });
  if (!asks) return expression;
  if (!task_) {
    return fail(Errc::InvalidState,
                "an expression in braces can be used only during a lab task, because it stands for "
                "a value at the task's start");
  }
  return script::as_begun(expression, WorldTerms(*task_));
}

Result<Arguments> Interpreter::as_begun(const Arguments& arguments) const {
  std::vector<Capture> captures = arguments.captures();
  for (Capture& one : captures) {
    auto begun = as_begun(one.expression);
    if (!begun) return fail(begun.error());
    one.expression = std::move(*begun);
  }
  return Arguments(arguments.place(), std::move(captures), arguments.block());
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
