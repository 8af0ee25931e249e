// Implements the commands that advance the simulation.
#include <algorithm>
#include <array>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "narration/step_granularity.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/time_limit.h"
#include "script/console/debugger/notable_steps.h"
#include "script/console/interpreter.h"
#include "script/console/show/describe.h"
#include "script/console/show/history_terms.h"
#include "script/console/show/show_story.h"
#include "script/console/syntax/earlier_meaning.h"
#include "script/faults/step_events.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "script/requests/client_submission.h"
#include "sim/invariants/quiescence_check.h"

namespace orrery::script {

namespace {

// The time limit of `settle`, which covers a client's deadline and several elections.
constexpr Nanos kSettleTime = seconds(30);

// The default time limit of `until`, longer than any lease or pause that a script needs.
constexpr Nanos kUntilTime = seconds(3600);

bool is_tick(const sim::Action& action) {
  const auto* lane = get_if<sim::RunLane>(&action);
  return lane != nullptr && lane->lane.kind == server::LaneKind::Node;
}

// The first action of this member or client that is due now and is not a tick.
std::optional<sim::Action> next_at(const sim::World& world, const server::Address& party) {
  for (const sim::EnabledAction& enabled : world.enabled()) {
    if (enabled.due > world.now()) break;
    if (enabled.held || is_tick(enabled.action)) continue;
    const auto* lane = get_if<sim::RunLane>(&enabled.action);
    if (lane != nullptr && server::member_address(lane->member) == party) return enabled.action;
  }
  return std::nullopt;
}

// The next action of the current event or round. A phase is always a single action.
std::optional<sim::Action> what_follows(const sim::World& world, const Arguments& arguments,
                                        const server::Address& party) {
  if (arguments.has("event")) return next_at(world, party);
  const bool is_due = arguments.has("round") && world.next_due() <= world.now();
  return is_due ? world.next() : std::nullopt;
}

// This and step_story() return false if no action is pending.
Result<bool> step_aloud(Interpreter& on, const Arguments& arguments) {
  auto next = on.next_action();
  if (!next) return false;
  const server::Address party = place_of_action(*next);
  while (next) {
    const auto done = on.perform_aloud(*next);
    if (!done) return fail(done.error());
    next = on.break_met() ? std::nullopt : what_follows(on.world(), arguments, party);
  }
  return true;
}

// Advances to the next narrated event or state change, without printing the steps before it.
Result<bool> step_story(Interpreter& on, bool stops_at_changes) {
  const narration::StepPress press =
      stops_at_changes
          ? narration::look_ahead(on.world(), narration::StepPress::to_change(), on.programs())
          : narration::look_ahead(on.world(), narration::Rank::Story, on.programs(),
                                  narration::StepPress::CrashWindows::Pass);
  if (press.end() == narration::StepPress::End::Idle || press.steps() == 0) return false;
  const std::uint64_t end = on.world().steps() + press.steps() + press.replies();
  const auto goal = parse_invariant(text("steps >= {}", end));
  if (!goal) return fail(goal.error());
  const auto stop = on.advance(stop_when::Holds{*goal}, std::nullopt);
  if (!stop) return fail(stop.error());
  if (on.world().steps() != end) return true;  // a breakpoint came first
  if (press.end() != narration::StepPress::End::Narrated) {
    on.note(text("{} smaller steps, and nothing to tell", press.steps()));
    return true;
  }
  on.say_prose(Piece::Wording::Narration, story_lines({static_cast<std::size_t>(on.world().steps()),
                                                       on.world().now(), press.telling()}));
  return true;
}

Result<void> step_notable(Interpreter& on, std::uint64_t count) {
  if (on.timeline().at_tip()) {
    if (auto processed = on.process_program_replies(); !processed) return processed;
  }
  for (std::uint64_t i = 0; i < count && !on.break_met(); ++i) {
    const auto stepped = step_to_notable(on);
    if (!stepped) return fail(stepped.error());
    if (*stepped) continue;
    on.note("no notable event is coming, so no step was taken; send a request or inject a fault");
    break;
  }
  return {};
}

Result<void> step(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t count = arguments.count("N", 1);
  if (arguments.has("notable")) return step_notable(on, count);
  const bool is_narrated = arguments.has("story") || arguments.has("change");
  for (std::uint64_t i = 0; i < count && !on.break_met(); ++i) {
    const auto processed = on.process_program_replies();
    if (!processed) return processed;
    const auto stepped =
        is_narrated ? step_story(on, arguments.has("change")) : step_aloud(on, arguments);
    if (!stepped) return fail(stepped.error());
    if (!*stepped) {
      on.note(is_narrated ? "nothing but heartbeats will happen by itself"
                          : "nothing will happen by itself");
      return {};
    }
  }
  return {};
}

Result<void> perform(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("N")) {
    const auto enabled = on.world().enabled();
    const std::uint64_t number = arguments.count("N", 1);
    if (number > enabled.size()) {
      return fail(Errc::InvalidArgument,
                  text("the simulator has only {} possible next actions; `enabled` "
                       "lists them with their numbers",
                       enabled.size()));
    }
    return on.perform_aloud(enabled[number - 1].action);
  }
  const auto action = parse_any_action(action_text(arguments.text("ACTION")), on.world());
  if (!action) return fail(action.error());
  return on.perform_aloud(*action);
}

Result<void> next(Interpreter& on, const Arguments& /*none*/) {
  const auto action = on.world().next();
  on.print(action
               ? text("{}  {}", clock_text(*on.world().next_due()), describe(on.world(), *action))
               : "nothing will happen by itself");
  return {};
}

Result<void> enabled(Interpreter& on, const Arguments& arguments) {
  std::size_t number = 0;
  for (const sim::EnabledAction& one : on.world().enabled()) {
    on.print(text("{:>4} {}  {}{}", ++number, clock_text(one.due), describe(on.world(), one.action),
                  one.held ? " [held]" : ""));
  }
  if (!arguments.is_on("--why-not")) return {};
  for (const sim::BlockedAction& one : on.world().blocked()) {
    on.say_prose(Piece::Wording::Labeled,
                 text("     not        {}: {}\n", one.subject,
                      one.reasons.empty() ? "nothing to do" : to_text(one.reasons.back())));
  }
  return {};
}

Result<void> run(Interpreter& on, const Arguments& arguments) {
  const Nanos duration = arguments.duration("DURATION").value_or(Nanos(0));
  const std::uint64_t before = on.world().steps();
  const Nanos until = time_limit_after(on.world().now() + on.idle().value(), duration);
  if (until == kEndOfTime) {
    return fail(Errc::LimitExceeded,
                text("run {}: expected a shorter time, because the virtual clock ends "
                     "after 250 years",
                     duration_text(duration)));
  }
  const auto stop = on.advance(stop_when::Never{}, until);
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Budget) return on.out_of_budget("run " + duration_text(duration));
  if (arguments.is_on("--exact") && *stop != RunStop::Break && on.world().now() < until) {
    if (auto waited = on.perform(sim::Wait{.until = until}); !waited) return waited;
  }
  const std::uint64_t steps = on.world().steps() - before;
  const auto due = on.world().next_due();
  if (steps == 0) on.stay_idle(until - on.world().now().value());
  on.note(text("{}, the clock shows {}{}", count_text(steps, "step"), clock_text(on.world().now()),
               steps == 0 && due ? "; the next step is due at " + clock_text(*due) : ""));
  if (*stop == RunStop::NothingLeft && on.world().now() < until) {
    on.note(text("nothing is pending, and only a step moves the clock; `perform wait {}ns` is one",
                 until.value()));
  }
  return {};
}

Result<void> repeat(Interpreter& on, const Arguments& arguments) {
  return on.repeat(arguments.count("COUNT", 1), *arguments.find("TEXT"));
}

Result<void> quietly(Interpreter& on, const Arguments& arguments) {
  return on.quietly(*arguments.find("TEXT"));
}

// What `settle` still waits for in an idle cluster.
std::optional<std::string> why_waiting(const sim::World& world, const Arguments& arguments) {
  if (arguments.has("quorum") && !invariants::has_leader_with_quorum(world))
    return "no leader has a quorum";
  const bool awaits_election =
      !has_earlier_meaning(world.config()) || arguments.has("quorum") || arguments.has("election");
  return awaits_election ? invariants::why_electing(world) : std::nullopt;
}

// Settles, and settles again after each tick for as long as there is an election to wait for.
Result<RunStop> settled(Interpreter& on, const Arguments& arguments) {
  const Nanos until = on.world().now() + kSettleTime.value();
  auto stop = on.advance(stop_when::Settled{}, until);
  // The clock stays at the last step, so without steps only `tick` advances.
  Nanos tick;
  while (stop && *stop == RunStop::Reached && why_waiting(on.world(), arguments)) {
    const Nanos from =
        arguments.has("quorum") ? std::max(tick, on.world().now()) : on.world().now();
    tick = from + on.world().config().settings.raft.tick.value();
    stop = on.advance(stop_when::Never{}, std::min(tick, until));
    if (!stop || *stop != RunStop::TimeUp || tick >= until) return stop;
    stop = on.advance(stop_when::Settled{}, until);
  }
  return stop;
}

Result<void> settle(Interpreter& on, const Arguments& arguments) {
  const std::uint64_t before = on.world().steps();
  const auto stop = settled(on, arguments);
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::TimeUp || *stop == RunStop::NothingLeft || *stop == RunStop::Budget) {
    return fail(Errc::Budget, text("the cluster did not settle (become idle) within {}: {}",
                                   duration_text(kSettleTime),
                                   invariants::why_unsettled(on.world())
                                       .value_or(why_waiting(on.world(), arguments).value_or(""))));
  }
  on.note(text("settled after {}, the clock shows {}",
               count_text(on.world().steps() - before, "step"), clock_text(on.world().now())));
  return {};
}

Result<void> check_until(const Arguments& arguments) {
  const Capture* word = arguments.find("EVENT");
  if (word == nullptr) return {};
  const auto event = parse_event(word->text);
  return event ? Result<void>() : fail_at(word->place, event.error().detail);
}

Result<void> until_event(Interpreter& on, const Arguments& arguments) {
  const StepEvent event = *parse_event(arguments.text("EVENT"));
  const Nanos within = arguments.duration("DURATION").value_or(kSettleTime);
  const Nanos until = time_limit_after(on.world().now(), within);
  EventCounter counter(on.timeline(), on.timeline().position());
  for (bool is_there = counter.has_happened(event); !is_there && !on.break_met();) {
    const auto stop = on.advance(stop_when::Stepped{on.world().steps()}, until);
    if (!stop) return fail(stop.error());
    if (*stop == RunStop::TimeUp || *stop == RunStop::NothingLeft) {
      return fail(Errc::Expectation,
                  text("{} did not happen within {}", to_text(event), duration_text(within)));
    }
    is_there = counter.step_to(event, on.timeline());
  }
  if (!on.break_met())
    on.note(text("{}, the clock shows {}", describe(event), clock_text(on.world().now())));
  return {};
}

Result<void> until(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("EVENT")) return until_event(on, arguments);
  const Expression goal = arguments.expression("CONDITION");
  const bool has_duration = arguments.has("DURATION");
  const Nanos within = arguments.duration("DURATION").value_or(kUntilTime);
  const std::uint64_t before = on.world().steps();
  if (auto checked = check_messages_in(goal, on.world()); !checked) return checked;
  const auto stop = on.advance(stop_when::Holds{goal}, time_limit_after(on.world().now(), within));
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Reached || *stop == RunStop::Break) {
    on.note(text("{}: after {}, the clock shows {}", to_text(goal),
                 count_text(on.world().steps() - before, "step"), clock_text(on.world().now())));
    return {};
  }
  const WorldTerms terms = on.terms(goal);
  const auto truth = holds(goal, terms);
  const std::string why = truth ? "" : " (" + truth.error().detail + ")";
  if (*stop == RunStop::Budget) return on.out_of_budget("until " + to_text(goal) + why);
  const std::string when = *stop == RunStop::TimeUp ? "within " + duration_text(within)
                                                    : "before the simulation ran out of events";
  const std::string what = text("{} did not become true {}{}", to_text(goal), when, why);
  if (has_duration || *stop == RunStop::NothingLeft) return fail(Errc::Expectation, what);
  return fail(Errc::Budget,
              text("{}{}. To wait longer, add `within DURATION` to the `until` command", what,
                   comparison_sides(goal, terms)));
}

constexpr std::array kRunFlags{
    FlagRow{"exact", '\0', "", "",
            "move the clock to the end of DURATION, and not only to the last step before it"},
};

constexpr std::array kEnabledFlags{
    FlagRow{"why-not", '\0', "", "", "also list the blocked actions and what they are waiting for"},
};

constexpr std::array kSteppingCommands{
    CommandRow{
        .name = "step",
        .traits = {Trait::Advances},
        .move = CursorMove::Step,
        .usage = "[phase | event | round | story | change | notable] [N]",
        .help =
            "advances the simulation by N steps of the given size. A `phase` is the smallest step, "
            "such as one message delivery. An `event` is all the work that a member does for one "
            "input, such as a message. A `round` is everything that happens at the current virtual "
            "time. `story` runs to the next narrated event. "
            "`change` also stops at each change that the debugger's views name, such as a failed "
            "compare or a rotation of the interval tree. "
            "`notable` runs to the next election, "
            "commit, change of a watcher's group, snapshot, fault or error, through recorded steps "
            "first",
        .example = "step event 3",
        .default_arguments = "phase|1",
        .act = step},
    CommandRow{.name = "perform",
               .alias = "do",
               .usage = "(N | ACTION)",
               .help = "performs one of the actions that the `enabled` command lists, given its "
                       "number or text",
               .example = "perform 2",
               .act = perform},
    CommandRow{.name = "next",
               .traits = {Trait::Inspects},
               .help = "shows the simulator's next action without performing it",
               .example = "next",
               .act = next},
    CommandRow{.name = "enabled",
               .traits = {Trait::Inspects},
               .flags = kEnabledFlags,
               .help = "lists the actions that the simulator can perform next",
               .example = "enabled --why-not",
               .act = enabled},
    CommandRow{.name = "run",
               .traits = {Trait::Waits},
               .usage = "DURATION",
               .flags = kRunFlags,
               .help = "runs the simulation for DURATION of virtual time",
               .example = "run 2s",
               .act = run},
    CommandRow{.name = "repeat",
               .traits = {Trait::Nests},
               .usage = "COUNT TEXT",
               .help = "repeats a command, replacing % with the iteration number; prints only the "
                       "last iteration's output",
               .example = "repeat 1001 put hello %",
               .act = repeat},
    CommandRow{
        .name = "quietly",
        .traits = {Trait::Nests},
        .usage = "TEXT",
        .help = "runs a command without echoing it or printing its output; errors are still shown",
        .example = "quietly run 200ms",
        .act = quietly},
    CommandRow{
        .name = "settle",
        .traits = {Trait::Waits},
        .usage = "[election | quorum]",
        .help = "runs until the cluster is idle: all requests are answered, all committed "
                "entries are applied, no election is under way, and only heartbeats are in "
                "flight. A partitioned leader counts until it steps down, unless you add `quorum`",
        .example = "settle",
        .act = settle},
    CommandRow{.name = "until",
               .traits = {Trait::Waits, Trait::Checks},
               .move = CursorMove::Await,
               .usage = "(EVENT | CONDITION) [within DURATION]",
               .help = "runs until an event happens or a condition holds. By default it waits at "
                       "most 30s of virtual time for an event, and one hour for a condition",
               .example = "until n1.role == candidate within 3s",
               .act = until,
               .check = check_until},
};

}  // namespace

std::span<const CommandRow> stepping_commands() {
  return kSteppingCommands;
}

}  // namespace orrery::script
