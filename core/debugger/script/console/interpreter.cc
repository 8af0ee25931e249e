#include "script/console/interpreter.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "script/console/debugger/line_session.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/labs/hidden_rule.h"
#include "script/language/expression/cancellation.h"
#include "script/requests/member_references.h"
#include "script/requests/password_hashing.h"
#include "script/requests/recorded_requests.h"
#include "script/requests/result_references.h"
#include "sim/world_lookups.h"

namespace orrery::script {
namespace {

Result<void> begin_renewals(Interpreter& on, const PlainCommand& series) {
  const Nanos began = on.world().now();
  if (auto done = on.begin(single_renewal(series)); !done) return done;
  on.conditions().endings().note_renewals(series, began);
  on.conditions().checkpoint(on.timeline());
  return {};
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
Interpreter::Interpreter(sim::Timeline timeline) : RunStepper(std::move(timeline)) {}
Interpreter::Interpreter(const Interpreter& other) = default;
Interpreter::Interpreter(Interpreter&& other) noexcept = default;
Interpreter& Interpreter::operator=(const Interpreter& other) = default;
Interpreter& Interpreter::operator=(Interpreter&& other) noexcept = default;
Interpreter::~Interpreter() = default;

Outcome Interpreter::execute(const Command& command) {
  return execute(command, to_text(command.body));
}

Outcome Interpreter::execute(const Command& command, std::string line) {
  outcome() = {};
  breakpoint_set().on_new_command();
  begin_line(std::move(line));
  const auto* plain = get_if<PlainCommand>(&command.body);
  if (plain != nullptr) outcome().move = plain->row->move;
  const CancellationScope evaluations([this] { return may_go_on(); });
  auto done = carry_out(command.body);
  if (evaluations.has_canceled()) done = stopped();
  if (has_trait(command.body, Trait::Nests)) outcome().move = CursorMove::Skip;
  if (lines_ != nullptr) lines().after_command();
  if (!done && !place_of(done.error())) {
    done = fail_at(command.place, done.error().detail, done.error().code);
  }
  return take_outcome(done);
}

Result<void> Interpreter::carry_out(const CommandBody& typed) {
  const auto act_on = [&](const auto& body) { return act(body); };
  if (!may_hold_password(typed)) return visit(act_on, typed);
  const auto hidden = without_passwords(typed, world());
  if (!hidden) return fail(hidden.error());
  if (*hidden != typed) respell_line(to_text(*hidden));
  return visit(act_on, *hidden);
}

Result<void> Interpreter::act(const Say& written) {
  const auto message = fill_in_values(*this, written.text);
  if (!message) return fail(message.error());
  say(Piece::Kind::Say, *message + "\n");
  return {};
}

Result<void> Interpreter::act(const Ask& written) {
  return question().pose_written(*this, written);
}

Result<void> Interpreter::act(const PlainCommand& command) {
  auto named = with_results_filled(command, world());
  if (named && !*named) named = with_members_resolved(command, world());
  if (!named) return fail(named.error());
  if (*named) {
    respell_line(to_text(**named));
    return act(**named);
  }
  const CommandRow& row = *command.row;
  // `rule` is refused, because its notice that a rule is already off would reveal the hidden one.
  if (row.name == "rule" && hides_rules(*this)) {
    return fail(Errc::InvalidState,
                "safety rules cannot be turned on or off in this lab, because its task is to find "
                "out which one is off");
  }
  if (is_renewal_series(command)) return begin_renewals(*this, command);
  const bool is_timed = command.arguments.has("PERIOD");
  if (!is_timed && (!row.is_fault() || conditions().endings().empty())) return run_row(command);
  const sim::World before = world();
  const std::uint64_t violations = monitor().user_violations();
  const auto done = run_row(without_duration(command));
  // A fault that has violated an invariant has struck all the same, and must end.
  const bool has_struck =
      done || (monitor().user_violations() > violations && !has_old_endings(world()));
  if (!has_struck) return done;
  conditions().endings().note(command, before, world().now());
  conditions().checkpoint(timeline());
  return done;
}

Result<void> Interpreter::run_row(const PlainCommand& command) {
  const CommandRow& row = *command.row;
  if (row.act != nullptr) {
    const auto begun = task().with_start_values(command.arguments);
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
  const Outcome before = outcome();
  for (std::uint64_t turn = 1; turn <= count; ++turn) {
    if (!may_go_on()) return stopped();
    outcome() = before;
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
  outcome().quiet = true;
  outcome().hush();
  return done;
}

Result<void> Interpreter::run_line(std::string line) {
  const auto printed = static_cast<std::ptrdiff_t>(outcome().pieces.size());
  auto done = perform_line(Capture(), std::move(line));
  // Notes say which breakpoint stopped the line, and errors may be a member's panic.
  const auto kept_end =
      std::remove_if(outcome().pieces.begin() + printed, outcome().pieces.end(),
                     [](const Piece& piece) { return piece.kind == Piece::Kind::Output; });
  outcome().pieces.erase(kept_end, outcome().pieces.end());
  return done;
}

Result<void> Interpreter::run_command(const PlainCommand& command, std::string line) {
  begin_line(std::move(line));
  return command.row->begin != nullptr ? begin(command) : act(command);
}

Outcome Interpreter::install(const LoadMember& load, const disk::Disk& disk) {
  outcome() = {};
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
