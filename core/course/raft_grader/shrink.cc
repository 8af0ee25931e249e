#include "course/raft_grader/shrink.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "script/console/interpreter.h"
#include "tools/fuzz/invariant_checked_run.h"

namespace orrery::course::raft_grader {

namespace {

constexpr std::size_t kMostAnswers = 20'000;  // that are spent on it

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

class Shortener {
 public:
  Shortener(const TestCluster& found, sim::ExternalNodeInterface programs)
      : best_(found), programs_(programs), moves_(moves_of(found)) {}

  TestCluster shortest() && {
    for (std::size_t before = 0; before != moves_.size();) {
      before = moves_.size();
      for (std::size_t piece = std::max<std::size_t>(moves_.size() / 2, 1); piece > 0; piece /= 2) {
        for (std::size_t at = 0; at < moves_.size();) {
          if (spent_ > kMostAnswers) return std::move(best_);
          if (!leaves_out(at, piece)) at += piece;
        }
      }
    }
    return std::move(best_);
  }

 private:
  bool leaves_out(std::size_t at, std::size_t piece) {
    Moves rest;
    for (std::size_t i = 0; i < moves_.size(); ++i) {
      if (i < at || i >= at + piece) rest.push_back(moves_[i]);
    }
    TestCluster trial(best_.world().config(), programs_);
    Moves played;
    for (const auto& move : rest) {
      const auto action = move ? move : trial.world().next();
      const std::size_t before = trial.actions().size();
      if (action) trial.perform(*action);
      if (trial.actions().size() > before) played.push_back(move);
      if (trial.found()) break;
    }
    spent_ += trial.answers();
    const bool shows_it = trial.found() && trial.found()->what == best_.found()->what;
    if (!shows_it || played.size() >= moves_.size()) return false;
    moves_ = std::move(played);
    best_ = std::move(trial);
    return true;
  }

  TestCluster best_;
  sim::ExternalNodeInterface programs_;
  Moves moves_;
  std::size_t spent_ = 0;
};

}  // namespace

sim::WorldConfig config_for(const std::string& program, std::uint32_t members, std::uint64_t seed,
                            std::int64_t room) {
  sim::WorldConfig out = script::Interpreter().timeline().config();
  out.members = members;
  out.seed = seed;
  out.program = program;
  if (room > 0) out.settings.store.quota_bytes = room;
  return out;
}

TestCluster shorter(const TestCluster& found, sim::ExternalNodeInterface programs) {
  return Shortener(found, programs).shortest();
}

}  // namespace orrery::course::raft_grader
