#include "script/runs/function_replay.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/debugger/exercise_source.h"
#include "script/console/interpreter.h"
#include "script/runs/schedule_follower.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::script {
namespace {

// Performs the recorded actions, with their command lines, for as long as the edit changes nothing. Returns the
// recorded world at the position where `edited` ends.
sim::World repeat_while_equal(const sim::Timeline& recorded, sim::Timeline& edited) {
  const sim::Branch& branch = recorded.branches()[recorded.branch()];
  sim::World world(recorded.config());
  auto line = branch.commands.begin();
  for (std::size_t at = 0; at < branch.length() && world.digest() == edited.world().digest();
       ++at) {
    if (at == 0 && branch.fork > 0) edited.begin_command("step");
    for (; line != branch.commands.end() && line->at <= at; ++line) {
      if (!line->line.starts_with("# ")) edited.begin_command(line->line);
    }
    const sim::Action action = recorded.action_before(at + 1);
    if (!edited.perform(action) || !world.perform(action)) break;
  }
  return world;
}

Result<void> follow_to_end(const sim::Timeline& recorded, sim::World world, sim::Timeline& edited,
                           const ProgressCallback& progress_callback) {
  constexpr std::size_t kExtraSteps = 5'000;  // bounds a function that now floods the network
  const std::size_t length = recorded.branches()[recorded.branch()].length();
  ScheduleFollower follower(edited, {}, 2 * length + kExtraSteps);
  for (std::size_t at = edited.position(); at < length && !follower.is_exhausted(); ++at) {
    if (!progress_callback.lasts(at, length)) return fail(Errc::Budget, "the replay was canceled");
    const sim::Action action = recorded.action_before(at + 1);
    const sim::World before = world;
    if (auto done = world.perform(action); !done) return done;
    if (const auto done = follower.follow(before, action, world); !done) return fail(done.error());
  }
  const auto harm = invariants::recorded_failure(recorded);
  if (harm && world.digest() == edited.world().digest()) invariants::record_failure(edited, *harm);
  return {};
}

std::string function_report(const sim::StudentFunction& edited, bool is_unchanged,
                            const std::vector<sim::WrongCall>& wrong) {
  const std::string reminder =
      is_unchanged ? text("{} has not changed. If you edited it, save it.\n", edited.path) : "";
  if (wrong.empty()) {
    return reminder +
           "Every call in this run has the right result now. Grade the file again, for its other "
           "requirements.\n";
  }
  return reminder + text("This run still has a wrong call, at step {}: {}\n", wrong.front().step,
                         sim::describe_call(edited, wrong.front().call));
}

}  // namespace

Result<FunctionReplay> replay_with(Interpreter& on, sim::SharedFunction edited) {
  const sim::Timeline recorded = on.timeline();
  const sim::StudentFunction& old = *recorded.config().function;
  sim::WorldConfig config = recorded.config();
  config.function = std::move(edited);
  sim::Timeline run(config);
  const auto done =
      follow_to_end(recorded, repeat_while_equal(recorded, run), run, on.progress_callback());
  if (!done) return fail(done.error());

  const auto wrong = sim::wrong_calls(run, run.position());
  const auto shown =
      wrong.empty() ? sim::wrong_calls(recorded, recorded.branches()[recorded.branch()].length())
                    : wrong;
  const std::size_t position =
      shown.empty() ? run.position() : std::min(shown.front().step, run.position());
  std::vector<Breakpoint> breakpoints = on.breakpoints();
  for (Breakpoint& one : breakpoints) {
    if (one.trigger.site.file != old.file) continue;
    one.trigger.site = debugger::site_after_edit(old, *config.function, one.trigger.site);
    if (!one.trigger.site.is_condition) one.trigger.outcome.reset();
  }
  if (const auto gone = run.jump(position); !gone) return fail(gone.error());
  on.adopt(std::move(run),
           {.marks = {}, .breakpoints = std::move(breakpoints), .pins = {}, .invariants = {}});
  return FunctionReplay{
      function_report(*config.function, config.function->source == old.source, wrong),
      !wrong.empty()};
}

}  // namespace orrery::script
