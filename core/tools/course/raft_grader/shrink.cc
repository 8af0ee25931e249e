#include "course/raft_grader/shrink.h"

#include <optional>
#include <utility>
#include <vector>

#include "script/console/interpreter.h"
#include "search/fuzz/delta_debugging.h"
#include "search/fuzz/invariant_checked_run.h"

namespace orrery::course::raft_grader {

namespace {

// The budget for shrinking, counted in replies from the student's program.
constexpr std::size_t kMaxAnswers = 20'000;

// An empty element is the default schedule's next step.
using Moves = std::vector<std::optional<sim::Action>>;

Moves moves_of(const TestCluster& run) {
  Moves out;
  sim::World world(run.world().config());
  for (const sim::Action& action : run.actions()) {
    if (!holds_alternative<sim::Reply>(action)) {
      out.push_back(fuzz::is_next(world, action) ? std::nullopt : std::optional(action));
    }
    (void)world.perform(action);
  }
  return out;
}

// Performs the moves that are enabled, up to the first failure, and returns them.
Moves replay_moves(TestCluster& cluster, const Moves& moves) {
  Moves played;
  for (const auto& move : moves) {
    const auto action = move ? move : cluster.world().next();
    const std::size_t before = cluster.actions().size();
    if (action) cluster.perform(*action);
    if (cluster.actions().size() > before) played.push_back(move);
    if (cluster.found()) break;
  }
  return played;
}

}  // namespace

sim::WorldConfig config_for(const std::string& program, std::uint32_t members, std::uint64_t seed,
                            std::int64_t quota_bytes) {
  sim::WorldConfig out = script::Interpreter().timeline().config();
  out.members = members;
  out.seed = seed;
  out.program = program;
  if (quota_bytes > 0) out.settings.store.quota_bytes = quota_bytes;
  return out;
}

TestCluster shrink_run(const TestCluster& failed, const sim::ExternalNodeInterface& programs) {
  TestCluster best = failed;
  Moves moves = moves_of(failed);
  std::size_t spent = 0;
  const auto remove = [&](std::size_t at, std::size_t count) {
    Moves rest = moves;
    const auto first = rest.begin() + static_cast<std::ptrdiff_t>(at);
    rest.erase(first, first + static_cast<std::ptrdiff_t>(count));
    TestCluster trial(failed.world().config(), programs);
    Moves played = replay_moves(trial, rest);
    spent += trial.answers();
    if (!trial.found() || trial.found()->what != failed.found()->what) return false;
    moves = std::move(played);
    best = std::move(trial);
    return true;
  };
  for (std::size_t before = 0; before != moves.size();) {
    before = moves.size();
    fuzz::remove_groups(
        fuzz::RemovalGroups::Disjoint, [&] { return moves.size(); },
        [&] { return spent <= kMaxAnswers; }, remove);
  }
  return best;
}

}  // namespace orrery::course::raft_grader
