// Implements the commands that explore alternative schedules, to find a state in which a condition holds or the step
// after which an outcome is unavoidable.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/why.h"
#include "script/console/interpreter.h"
#include "script/console/replay_searches.h"
#include "script/console/show/world_terms.h"
#include "script/console/state_exploration.h"
#include "script/console/syntax/parser.h"
#include "sim/world_lookups.h"

namespace orrery::script {

namespace {

// The steps that make this member's election timeout the first to fire. Empty if it cannot start an election.
std::vector<sim::Action> timeout_of(const sim::World& world, std::uint32_t member) {
  const auto command = parse_command_text("find", text("campaign n{}", member));
  const auto* plain = command ? get_if<PlainCommand>(&command->body) : nullptr;
  if (plain == nullptr) return {};
  const auto actions = plain->row->actions(world, plain->arguments);
  return actions ? actions->all : std::vector<sim::Action>();
}

// The seed has fixed whose election timeout is the shortest, but in a real cluster that is chance. So when an election
// is due and the seed's order is exhausted, this searches again with each member timing out first.
Result<Explored> explore_timeouts(Interpreter& on, const Expression& condition,
                                  const Reach& reach) {
  auto all = explore(on.world(), condition, reach, on.progress_callback());
  const bool is_election_due =
      sim::leader_number(on.world()) == 0 || !on.world().network().cuts().empty();
  if (!all || !all->is_whole || !is_election_due) return all;
  for (std::uint32_t member = 1; member <= on.world().member_count(); ++member) {
    sim::World world = on.world();
    std::vector<sim::Action> path = timeout_of(world, member);
    const auto performs = [&](const sim::Action& one) { return world.perform(one).has_value(); };
    if (path.empty() || !std::ranges::all_of(path, performs)) continue;
    const auto one = explore(world, condition, reach, on.progress_callback());
    if (!one) return one;
    all->states += one->states;
    all->had_value = all->had_value || one->had_value;
    all->is_whole = all->is_whole && one->is_whole;
    if (!one->is_found) continue;
    on.note("the search had to change which member's election timeout fires first");
    path.insert(path.end(), one->actions.begin(), one->actions.end());
    return Explored{.is_found = true, .is_whole = false, .states = all->states, .actions = path};
  }
  return all;
}

// Such a path has many heartbeats, so its steps are not printed.
Result<void> take_default_order(Interpreter& on, const std::vector<sim::Action>& path) {
  if (const auto* crash = get_if<sim::Crash>(&path.front())) {
    on.note(text("reordering did not get there, so the search crashed n{} at once and waited",
                 crash->member));
  }
  if (holds_alternative<sim::Delay>(path.front())) {
    on.note(
        "reordering did not get there, so the search let one message arrive a moment later and "
        "waited");
  }
  on.note(text(
      "the condition becomes true after {} steps of the default order, which may not be the fewest",
      path.size()));
  Result<void> done = on.start_branch({});
  for (std::size_t i = 0; done && i < path.size(); ++i) done = on.perform(path[i]);
  return done;
}

// The result goes on a new branch, so the current run is unchanged.
Result<void> find(Interpreter& on, const Arguments& arguments) {
  Reach reach;
  reach.states = arguments.count("COUNT", reach.states);
  reach.crashes = static_cast<std::uint32_t>(arguments.count("N", 0));
  const Expression condition = arguments.expression("CONDITION");
  const Result<Explored> explored = explore_timeouts(on, condition, reach);
  if (!explored) return fail(explored.error());
  const Explored& found = *explored;
  if (!found.is_found) {
    const Explored waited =
        explore_by_waiting(on.world(), condition, reach, on.progress_callback());
    if (waited.is_found) return take_default_order(on, waited.actions);
    if (!found.had_value && !waited.had_value) return never_had_value(condition, on.world());
    return found.is_whole
               ? fail(
                     Errc::Expectation,
                     text("{} holds in none of the {} states searched. The search varies the order "
                          "of simultaneous events and which member's election timeout fires first. "
                          "It does not vary other timeouts, and it does not delay or drop messages",
                          to_text(condition), found.states))
               : fail(Errc::Budget,
                      text("{} is not true in any of the {} states searched; raise "
                           "the limit with `among COUNT`. The search varies the order of "
                           "simultaneous events and, once all orders are tried, which member's "
                           "election timeout fires first. It does not vary other timeouts, and it "
                           "does not delay or drop messages",
                           to_text(condition), found.states));
  }
  on.note(text("the condition becomes true after {} steps; {} states were searched",
               found.actions.size(), found.states));
  const auto begun = found.actions.empty() ? Result<void>() : on.start_branch({});
  if (!begun) return begun;
  return on.perform_aloud(Actions{.all = found.actions});
}

constexpr std::uint64_t kFutures = 20;
constexpr std::size_t kPlaces = 24;

// Prints a bar for each position that shows how many of its futures end in the condition.
Result<void> futures(Interpreter& on, const Arguments& arguments) {
  const Expression bad = arguments.expression("CONDITION");
  const std::uint64_t count = arguments.count("N", kFutures);
  const auto found = outcomes_of(on.timeline(), bad, kPlaces, count, on.progress_callback());
  if (!found) return fail(found.error());
  const std::vector<FaultOutcome>& fates = *found;
  // The position with the largest change from the previous one.
  std::size_t steepest = 0;
  for (std::size_t i = 1; i < fates.size(); ++i) {
    const auto fall = [&](std::size_t at) {
      return static_cast<std::int64_t>(fates[at].ends_so) -
             static_cast<std::int64_t>(fates[at - 1].ends_so);
    };
    if (fall(i) > 0 && (steepest == 0 || fall(i) > fall(steepest))) steepest = i;
  }
  on.print(text("{:>8}  of {} futures so many end with {}", "step", count, to_text(bad)));
  for (std::size_t i = 0; i < fates.size(); ++i) {
    const std::string bar(fates[i].ends_so * 40 / count, '#');
    on.print(text("{:>8} {:>3} {}{}", fates[i].step, fates[i].ends_so, bar,
                  i == steepest && i != 0 ? "  <- most was decided here" : ""));
  }
  return {};
}

constexpr std::array kWithoutFlags{
    FlagRow{"fix", '\0', "NAME", "",
            "omit no fault, but from step N on fix these bugs or missing safety rules, or `all`"},
    FlagRow{
        "remedy", '\0', "TEXT", "",
        "omit no fault, but change a setting from step N on, or an option of the command of step "
        "N, as `why` suggests: pre-vote, election-timeout=3000"},
    FlagRow{"to-end", '\0', "", "",
            "replay to the end of the branch, not only to the current step"},
};

constexpr std::array kSearchCommands{
    CommandRow{
        .name = "find",
        .traits = {Trait::Searches},
        .usage = "CONDITION [crashes N] [among COUNT]",
        .help = "tries different event orders to find the fewest steps that make a condition true. "
                "It then runs those steps on a new timeline branch. `crashes N` allows up to N "
                "crashes, and `among COUNT` limits the states searched (default: 20000). "
                "To try faults in a whole scenario, use `outcomes`",
        .example = "find n2.commit > n1.commit crashes 1",
        .act = find},
    CommandRow{.name = "futures",
               .traits = {Trait::Searches},
               .usage = "CONDITION [of N]",
               .help = "finds the step that caused a bad outcome, which CONDITION describes. It "
                       "rewinds to several earlier steps, heals all faults, and runs N random "
                       "simulations from each. It prints how many end in that outcome. To see what "
                       "another fault would do, use `outcomes`",
               .example = "futures leader.version(\"hello\") == 0",
               .act = futures},
    CommandRow{
        .name = "without",
        .traits = {Trait::Branches},
        .usage = "[N]",
        .flags = kWithoutFlags,
        .help = "replays the run on a new timeline branch, omitting the fault or client command of "
                "step N (default: the last step), and says what ends differently",
        .example = "without 133",
        .act = without_command},
};

}  // namespace

std::span<const CommandRow> search_commands() {
  return kSearchCommands;
}

}  // namespace orrery::script
