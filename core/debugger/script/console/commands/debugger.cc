// Implements the commands of the debugger loop: breakpoints, continue in both directions, pins and search.
#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/flow/run_flow.h"
#include "debugger/source/source_lookup.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/debugger/line_trigger.h"
#include "script/console/debugger/program_source.h"
#include "script/console/debugger/step_search.h"
#include "script/console/interpreter.h"
#include "script/console/show/history_terms.h"
#include "script/console/syntax/parser.h"
#include "script/language/text/duration.h"

namespace orrery::script {
namespace {

// A misspelled type would make a breakpoint that never stops.
Result<void> check_message_type(const sim::World& world, const std::string& type) {
  if (!world.config().program.empty()) return {};  // an external node names its own messages
  std::vector<std::string> known;
  for (int no = 0; no <= static_cast<int>(raftpb::MessageType::PreVoteResp); ++no) {
    const auto one = static_cast<raftpb::MessageType>(no);
    using enum raftpb::MessageType;
    const bool is_local =
        one == Hup || one == Beat || one == Unreachable || one == SnapStatus || one == CheckQuorum;
    if (!is_local) known.emplace_back(raftpb::to_text(one));
  }
  if (std::ranges::find(known, type) != known.end()) return {};
  return fail(Errc::NotFound, text("members send no message of type {}; expected one of {}",
                                   excerpt(type), joined(known, ", ")));
}

Result<Trigger> key_trigger(const sim::World& world, const Arguments& arguments) {
  Trigger out{.kind = Trigger::Kind::Key, .key = arguments.text("KEY")};
  if (!arguments.has("MEMBER")) return out;
  const auto member = member_of(world, arguments.text("MEMBER"));
  if (!member) return fail(member.error());
  out.member = *member;
  return out;
}

Result<Trigger> message_trigger(const sim::World& world, const Arguments& arguments) {
  const Trigger out{.kind = Trigger::Kind::Message,
                    .message_type = arguments.text("TYPE"),
                    .link = arguments.text("LINK")};
  if (const auto known = check_message_type(world, out.message_type); !known) {
    return fail(known.error());
  }
  if (out.link.empty()) return out;
  if (const auto ends = ends_of(world, link_of(out.link)); !ends) return fail(ends.error());
  return out;
}

std::optional<std::uint64_t> number_or_all(const Arguments& arguments) {
  return arguments.has("N") ? std::optional(arguments.count("N", 0)) : std::nullopt;
}

Result<void> set_breakpoint(Interpreter& on, const Arguments& arguments) {
  auto trigger = checked_trigger(on, arguments);
  if (!trigger) return fail(trigger.error());
  // A line has one breakpoint, as its gutter has one dot, so setting it again changes when it stops.
  const auto same_line = std::ranges::find_if(on.breakpoints(), [&](const Breakpoint& one) {
    return trigger->kind == Trigger::Kind::Line && one.trigger.site == trigger->site;
  });
  if (same_line != on.breakpoints().end()) {
    on.note(text("breakpoint {} on the same line is replaced", same_line->number));
    if (auto deleted = on.breakpoint_set().remove(same_line->number); !deleted) return deleted;
  }
  add_breakpoint(on, std::move(*trigger), arguments.count("N", 1));
  return {};
}

Result<void> list_breakpoints(Interpreter& on, const Arguments& /*none*/) {
  if (on.breakpoints().empty()) on.note("there are no breakpoints; `break` sets one");
  for (const Breakpoint& one : on.breakpoints()) {
    on.say_prose(
        wording_of(one.trigger),
        text("{}: {} ({}{})\n", one.number, to_text(one.trigger), count_text(one.hits, "hit"),
             one.stops_from > 1 ? text(", stops from hit {} on", one.stops_from) : ""));
  }
  return {};
}

Result<void> delete_breakpoints(Interpreter& on, const Arguments& arguments) {
  return on.breakpoint_set().remove(number_or_all(arguments));
}

std::string_view nothing_hit(const Interpreter& on) {
  return on.breakpoints().empty() ? "there are no breakpoints" : "no breakpoint was hit";
}

Result<void> continue_forward(Interpreter& on, const Arguments& arguments) {
  if (on.in_lab() && arguments.captures().empty()) {
    on.demand(Guidance::Continue);
    return {};
  }
  if (arguments.has("N")) on.report_move(CursorMove::Step);
  constexpr std::uint64_t kMaxSteps = 1'000'000'000;
  const std::size_t start = on.timeline().position();
  const std::uint64_t end = start + std::min(arguments.count("N", kMaxSteps), kMaxSteps);
  if (!on.timeline().at_tip()) {
    const std::uint64_t length = on.timeline().branches()[on.timeline().branch()].length();
    const auto replayed = continue_recorded(on, static_cast<std::size_t>(std::min(end, length)));
    if (!replayed || on.break_met() || end <= length) return replayed;
  }
  const auto goal = parse_invariant(text("steps >= {}", end));
  if (!goal) return fail(goal.error());
  const Nanos within = arguments.duration("DURATION").value_or(flow::kContinueTime);
  const auto stop = on.advance(stop_when::Holds{*goal}, on.world().now() + within.value());
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Break || *stop == RunStop::Reached) return {};
  if (*stop == RunStop::Budget) return on.out_of_budget(nothing_hit(on));
  on.note(text("{}: stopped after {}, {}", nothing_hit(on),
               count_text(on.timeline().position() - start, "step"),
               *stop == RunStop::TimeUp ? text("at the time limit of {}", duration_text(within))
                                        : "because nothing more can happen"));
  return {};
}

Result<void> continue_backward(Interpreter& on, const Arguments& /*none*/) {
  auto done = continue_backward(on);
  if (done && !on.break_met())
    on.note(text("{}: stopped at the start of the run", nothing_hit(on)));
  return done;
}

Result<void> last_change(Interpreter& on, const Arguments& arguments) {
  const auto trigger = trigger_of(on.world(), arguments);
  if (!trigger) return fail(trigger.error());
  const std::size_t cursor = on.timeline().position();
  // The step at the cursor is left out so that repeating the command visits earlier changes.
  const auto position = last_firing(on, *trigger, std::max<std::size_t>(cursor, 1) - 1);
  if (!position) return fail(position.error());
  if (*position == 0) {
    on.note(text("there is no step before step {} at which {}", cursor, to_text(*trigger)));
    return {};
  }
  on.note(text("{} at step {}", to_text(*trigger), *position));
  return on.go_to(*position);
}

Result<void> pin_expression(Interpreter& on, const Arguments& arguments) {
  on.note(on.pins().add(arguments.expression("EXPR")));
  return {};
}

Result<void> unpin_expression(Interpreter& on, const Arguments& arguments) {
  return on.pins().remove(number_or_all(arguments));
}

Result<void> list_pins(Interpreter& on, const Arguments& /*none*/) {
  const std::size_t previous = std::max<std::size_t>(on.timeline().position(), 1) - 1;
  const std::vector<PinnedValue> values = pinned_values(on, on.world_at(previous));
  if (values.empty())
    on.note("no expression is pinned; `pin EXPR` pins one, so that `pins` shows its value");
  for (const PinnedValue& one : values) {
    on.print(text("{}: {} = {}{}", one.number, one.expression,
                  one.changed() ? one.before + " -> " : "", one.after));
  }
  return {};
}

Result<void> has_search_text(const Arguments& arguments) {
  if (!trimmed(arguments.text("TEXT")).empty()) return {};
  return fail_at(arguments.place(), "expected the text to search for, as in `search MsgVote`");
}

Result<void> search_text(Interpreter& on, const Arguments& arguments) {
  constexpr std::size_t kShown = 100;
  const std::string query(trimmed(arguments.text("TEXT")));
  const SearchResult found = search_steps(on, query, kShown, on.progress_callback());
  if (!on.progress_callback().lasts(0, 0)) return on.stopped();
  for (const SearchMatch& one : found.matches) {
    on.print(text("{:>6} {}  {:<7}  {}", one.position, clock_text(one.when), to_text(one.kind),
                  one.text));
  }
  if (found.total == 0) on.note(text("nothing on this branch contains {}", quoted(query)));
  if (found.total > kShown)
    on.note(text("these are the first {} of {} matches", kShown, found.total));
  return {};
}

constexpr std::array kDebuggerCommands{
    CommandRow{
        .name = "break",
        .usage = "[hit N] (key KEY [on MEMBER] | change EXPR | message TYPE [LINK] | "
                 "violation | function PLACE [on MEMBER] | FILE:LINE [true | false] [on MEMBER] | "
                 "CONDITION)",
        .help =
            "sets a breakpoint. It can stop when a key is written, an expression changes, a "
            "message is delivered, an invariant is violated, a function or source line runs, or a "
            "condition holds. `hit 3` skips the first two hits",
        .example = "break n2.role == leader",
        .act = set_breakpoint},
    CommandRow{.name = "breakpoints",
               .help = "lists the breakpoints with their hit counts",
               .example = "breakpoints",
               .act = list_breakpoints},
    CommandRow{.name = "delete",
               .usage = "[N]",
               .help = "deletes breakpoint N, or all breakpoints",
               .example = "delete 1",
               .act = delete_breakpoints},
    CommandRow{
        .name = "continue",
        .move = CursorMove::Continue,
        .usage = "[steps N] [within DURATION]",
        .help = "runs until a breakpoint is hit or the time limit passes (default: 10s of virtual "
                "time). In a lab, `continue` without arguments goes to the lab's next part",
        .example = "continue within 2s",
        .act = continue_forward},
    CommandRow{.name = "reverse-continue",
               .alias = "rc",
               .help = "runs backward to the previous breakpoint hit, or to the start of the run",
               .example = "reverse-continue",
               .act = continue_backward},
    CommandRow{.name = "last-change",
               .usage = "(key KEY [on MEMBER] | EXPR)",
               .help = "goes back to the last step that changed a key or an expression's value",
               .example = "last-change n1.term",
               .act = last_change},
    CommandRow{.name = "pin",
               .usage = "EXPR",
               .help = "adds an expression, such as `n1.commit`, to the list that `pins` prints",
               .example = "pin n1.consistent_index",
               .act = pin_expression},
    CommandRow{
        .name = "unpin",
        .usage = "[N]",
        .help = "removes expression number N from the `pins` list; without N, clears the list",
        .example = "unpin 1",
        .act = unpin_expression},
    CommandRow{.name = "pins",
               .help = "prints the value of each expression added with `pin`, and how the last "
                       "step changed it",
               .example = "pins",
               .act = list_pins},
    CommandRow{
        .name = "search",
        .traits = {Trait::Inspects},
        .usage = "TEXT",
        .help = "finds text in the steps, messages, faults, errors and server logs of the current "
                "run. `search fault` lists all faults, and `search error` lists all errors",
        .example = "search became leader",
        .act = search_text,
        .check = has_search_text},
};

}  // namespace

Result<Trigger> trigger_of(const sim::World& world, const Arguments& arguments) {
  if (arguments.has("KEY")) return key_trigger(world, arguments);
  if (arguments.has("TYPE")) return message_trigger(world, arguments);
  if (arguments.has("FILE:LINE") || arguments.has("PLACE")) return line_trigger(world, arguments);
  if (arguments.has("violation")) return Trigger{.kind = Trigger::Kind::Violation};
  if (arguments.has("EXPR")) {
    return Trigger{.kind = Trigger::Kind::Change, .expression = arguments.expression("EXPR")};
  }
  return Trigger{.kind = Trigger::Kind::Condition, .expression = arguments.expression("CONDITION")};
}

Result<Trigger> checked_trigger(Interpreter& on, const Arguments& arguments) {
  auto trigger = trigger_of(on.world(), arguments);
  if (const auto known =
          trigger ? check_messages_in(trigger->expression, on.world()) : Result<void>();
      !known)
    return fail(known.error());
  const bool is_line = trigger && trigger->kind == Trigger::Kind::Line;
  if (!is_line || on.world().config().program.empty()) return trigger;
  // Before the first reply no file is known, and the breakpoint waits for one, as in gdb.
  const ProgramSources sources = on.tracer().sources(on.world());
  if (sources.empty() && on.timeline().position() == 0) return trigger;
  const auto site = find_program_site(sources, trigger->site);
  if (!site) return fail(site.error());
  trigger->site = *site;
  return trigger;
}

std::span<const CommandRow> debugger_commands() {
  return kDebuggerCommands;
}

}  // namespace orrery::script
