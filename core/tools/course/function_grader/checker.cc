#include "course/function_grader/checker.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/invariant_catalog.h"
#include "base/text.h"
#include "course/failure_replay.h"
#include "course/scoring/failure_text.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"
#include "search/fuzz/fuzzer.h"
#include "search/fuzz/recorded_scenario.h"
#include "search/fuzz/scenario_player.h"
#include "search/fuzz/shrink.h"
#include "session/file_session.h"
#include "sim/invariants/member_names.h"
#include "sim/world_lookups.h"

namespace orrery::course::function_grader {

namespace {

constexpr std::string_view kStory = "story";
// A scenario with values this large is too slow to shrink.
constexpr std::size_t kHeavy = 100'000;           // units: bytes
constexpr std::uint64_t kShrinkBudget = 100'000;  // units: steps

Verdict lost(std::string why, const sim::Timeline& run) {
  Verdict out{.why = why, .run = script::to_text(step_by_step(run)), .presses = presses_of(run)};
  out.harm = std::move(why);
  return out;
}

// The invariant's description, without the final period.
std::string describe_invariant(const std::string& name) {
  const Invariant* invariant = find_invariant(name);
  return invariant == nullptr ? name
                              : std::string(invariant->says.substr(0, invariant->says.size() - 1));
}

std::string broken_at(const Violation& found, std::size_t step, const sim::World& world) {
  return text("\"{}\" was violated at step {}: {}.", describe_invariant(found.invariant), step,
              invariants::with_member_names(found.sentence, world));
}

// Shrinks the run to the shortest one that violates the same invariant.
Verdict shortest(const GradedPoint& point, const fuzz::FuzzFind& find) {
  const fuzz::FuzzFind shrunk = fuzz::shrink(find, kShrinkBudget);
  const sim::Timeline run = fuzz::timeline_of(shrunk);
  const std::optional<Seen> seen = point.look != nullptr ? point.look(run) : std::nullopt;
  if (seen) return lost(seen->why, shown_up_to(run, seen->step));
  return lost(broken_at(shrunk.violation, run.position(), run.world()),
              shown_up_to(run, run.position()));
}

// Members that keep rejecting each other would never let time advance, so limit the steps.
bool goes_on(const script::Interpreter& player) {
  constexpr std::size_t kMaxSteps = 20'000;  // the longest scenario uses two thirds
  return player.timeline().position() < kMaxSteps;
}

// A wrong function can cause far more events after the setup than the scenario expects.
sim::Timeline shown_part(const sim::Timeline& run, std::size_t step, std::size_t begin) {
  sim::Timeline shown = shown_up_to(run, step, begin);
  if (presses_of(shown) > kMaxPresses) shown = shown_up_to(run, step);
  return shown;
}

// Plays a scenario that depends on the rule. The point is earned if nothing fails.
Verdict play(const GradedPoint& point) {
  const auto script = script::read_script(kStory, point.story);
  check(script.has_value(), "a story can be read");
  script::Interpreter player;
  player.set_look_up([&] { return goes_on(player); });
  std::string stopped_by;
  std::vector<std::size_t> begins{0};
  for (const script::Command* command : commands_of(*script)) {
    const std::string line = script::to_text(command->body);
    if (line == kBegin) begins.push_back(player.timeline().position());
    const script::Outcome outcome = player.execute(*command, line);
    if (outcome.error) stopped_by = describe_unmet_goal(*command, outcome.error->detail, player);
    if (!stopped_by.empty()) break;
  }
  const sim::Timeline& run = player.timeline();
  fuzz::ScenarioRecorder recorder(run.config());
  const fuzz::CheckedRun& trial = recorder.run();
  for (std::size_t at = 1; at <= run.position() && !trial.found(); ++at) {
    recorder.perform(run.action_before(at));
  }
  const auto broken = static_cast<std::size_t>(trial.world().steps());
  while (trial.found() && begins.size() > 1 && begins.back() >= broken) begins.pop_back();
  const std::size_t begin = begins.back();
  if (trial.found() && (begin > 0 || point.story.size() > kHeavy)) {
    return lost(broken_at(*trial.found(), broken, trial.world()), shown_part(run, broken, begin));
  }
  if (trial.found()) return shortest(point, *recorder.finish());
  const std::optional<Seen> seen = point.look != nullptr ? point.look(run) : std::nullopt;
  if (seen) return lost(seen->why, shown_part(run, seen->step, begin));
  if (stopped_by.empty()) return {};
  return lost(text("At step {}: {}", run.position(), stopped_by),
              shown_part(run, run.position(), begin));
}

// Whether any entry has been committed since bootstrap.
bool has_committed(const sim::World& world) {
  return std::ranges::any_of(sim::all_running(world), [&](const server::VolatileState* memory) {
    return memory->raft.log().committed() > Index(world.member_count());
  });
}

Verdict roam(const GradedPoint& point) {
  constexpr std::size_t kUntilFirstCommit = 1'000;  // units: steps
  fuzz::FuzzOptions options;
  options.release = point.clusters.release;
  options.members = point.clusters.members;
  options.only = fuzz::parse_features(point.clusters.features).value();
  options.budget = point.steps;
  sim::Timeline calm{sim::WorldConfig{}};
  while (calm.position() < std::min<std::uint64_t>(kUntilFirstCommit, point.steps) &&
         !has_committed(calm.world())) {
    const auto next = calm.world().next();
    if (!next || !calm.perform(*next)) break;
  }
  if (!has_committed(calm.world())) {
    return lost(
        text("Expected progress in {} steps without faults, but no leader committed an entry.",
             calm.position()),
        shown_up_to(calm, calm.position()));
  }
  const auto result = fuzz::search_seed(options, 1);
  check(result.has_value(), "the options describe a cluster");
  return result->find ? shortest(point, *result->find) : Verdict{};
}

// If there are unit cases, they decide the point and the scenario shows the consequence.
Verdict try_all(const GradedPoint& point) {
  std::string failed_case = point.cases != nullptr ? point.cases() : "";
  if (failed_case.empty() && point.added.cases != nullptr) failed_case = point.added.cases();
  if (point.cases != nullptr && failed_case.empty()) return {};
  Verdict played;
  if (!point.story.empty()) played = play(point);
  const bool has_seen_more = point.look != nullptr && !played.is_won();
  if (!failed_case.empty() && !has_seen_more) played.why = std::move(failed_case);
  if (!played.is_won()) return played;
  return point.steps > 0 ? roam(point) : Verdict{};
}

}  // namespace

Verdict try_point(const GradedPoint& point) {
  try {
    Verdict verdict = try_all(point);
    if (verdict.is_won() && point.precondition != nullptr) verdict.why = point.precondition();
    return verdict;
  } catch (const raft::Panic& panic) {
    return {.why = text("The member panicked: {}.", panic.text)};
  } catch (const std::bad_alloc&) {
    return {.why = "The function exceeded its memory limit."};
  } catch (const ContractViolation& violation) {
    return {.why = text("The function broke an assumption of the code around it: {}.",
                        violation.invariant())};
  } catch (const std::exception& error) {
    return {.why = text("The function threw an exception: {}.", error.what())};
  } catch (...) {
    return {.why = "The function threw an exception."};
  }
}

}  // namespace orrery::course::function_grader
