// BranchWitness shows the steps of a run's current branch to a RunWitness, by replaying them on a world of its own.
// It keeps checkpoints, so that another branch costs only the steps since its fork. The witness checks every step, and
// the run's ViolationLog gets those results instead of replaying the steps too.
//   requires: one BranchWitness for one timeline
#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "script/scenario/player.h"
#include "trace/result/run_witness.h"

namespace orrery::scenario {

class BranchWitness {
 public:
  BranchWitness() = default;
  // The player has taken all the steps of this branch.
  BranchWitness(sim::BranchId branch, const LinePlayer& player)
      : branch_(branch), seen_({player.world(), player.witness()}) {}

  // Looks at up to `max_steps` more steps. Returns true when it has seen the whole branch.
  bool advance(const script::Interpreter& run, std::size_t max_steps);

  // requires: advance() has returned true
  const sim::World& world() const { return seen_->world; }
  const result::RunWitness& witness() const { return seen_->witness; }

 private:
  struct Seen {
    sim::World world;
    result::RunWitness witness = {};
  };

  void enter_branch(const sim::Timeline& timeline);
  void keep_checkpoint();

  sim::BranchId branch_ = 0;
  std::optional<Seen> seen_;
  std::map<std::size_t, Seen> checkpoints_;  // by position on branch_
};

}  // namespace orrery::scenario
