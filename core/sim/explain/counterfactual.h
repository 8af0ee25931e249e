// A counterfactual is the run with one thing changed: a fault or command left out, or the bug fixed. What if?,
// `without` and the side-by-side view all show one.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"
#include "sim/question/question.h"
#include "sim/timeline.h"

namespace orrery::explain {

struct Counterfactual {
  std::string title;     // "Without the crash of n1", "With the fix"
  std::string question;  // "What if n1 hadn't crashed?"
  std::string sentence;  // the changed outcome: "Without the crash of n1, w2 receives DELETE k1."
  // The console command that makes it a branch of the user's run: "without 213", or "without 214 --fix".
  std::string command;
  std::size_t fork = 0;              // the last position that both runs share
  std::vector<sim::Action> actions;  // from there on

  friend bool operator==(const Counterfactual&, const Counterfactual&) = default;
};

// Replays the whole branch without the fault or command of this step. A partition is left out as a whole. The sentence
// is about `question` if there is one, and otherwise about the first thing that ends differently.
// Errors: InvalidArgument, if the step is neither a fault nor a command.
Result<Counterfactual> what_if_without(const sim::Timeline& timeline, std::size_t step,
                                       const WhyQuestion* question = nullptr);

// Replays the whole branch with every bug off and every safety rule on, from just before this step.
// Errors: InvalidState, if no bug is on and no rule is off there.
Result<Counterfactual> what_if_fixed(const sim::Timeline& timeline, std::size_t step,
                                     const WhyQuestion* question = nullptr);

// Returns a copy of the timeline that has the counterfactual as a new branch, with the cursor at its tip.
sim::Timeline with_branch(sim::Timeline timeline, const Counterfactual& other);

// The position of `other`'s current branch that corresponds to `position` of `run`'s: the same action at the same
// simulated time if there is one, or else the last step that is not later.
std::size_t matching_position(const sim::Timeline& run, std::size_t position,
                              const sim::Timeline& other);

}  // namespace orrery::explain
