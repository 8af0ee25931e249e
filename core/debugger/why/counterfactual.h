// A counterfactual is the run with one thing changed: a fault or command left out, the bug fixed, or a remedy.
// What if?, `without` and the side-by-side view all show one.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "replay/intervention.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"
#include "why/question/question.h"
#include "why/remedy.h"

namespace orrery::explain {

struct Counterfactual {
  std::string title;     // "Without the crash of n1", "With the fix"
  std::string question;  // "What if n1 hadn't crashed?"
  std::string sentence;  // the changed outcome: "Without the crash of n1, w2 receives DELETE k1."
  std::string outcome = {};  // its last clause, unless it is about a remedy
  // The console command that makes it a branch of the user's run: "without 213 --to-end".
  std::string command;
  std::string branch;                // a name for that branch: "without-213"
  std::size_t fork = 0;              // the last position that both runs share
  std::vector<sim::Action> actions;  // from there on

  friend bool operator==(const Counterfactual&, const Counterfactual&) = default;
};

struct WhatIfOptions {
  sim::ExternalNodeInterface programs = {};  // for a run of a student's own Raft
  std::optional<std::size_t> end =
      {};  // the position to replay up to; by default the branch's last
  ProgressCallback progress_callback = {};         // canceling gives a Budget error
  std::shared_ptr<ScenarioReplays> scenario = {};  // as in WhyOptions; never compared
};

// Replays the branch without the fault or command of this step. A partition is left out as a whole. The sentence
// is about `question` if there is one, and otherwise about the first thing that ends differently.
// Errors: InvalidArgument, if the step is neither a fault nor a command.
Result<Counterfactual> what_if_without(const sim::Timeline& timeline, std::size_t step,
                                       const WhyQuestion* question = nullptr,
                                       const WhatIfOptions& options = {});

// Replays the branch with bugs off or safety rules on from this step on. `names` lists them, or is "all".
// Errors: InvalidState, if no bug is on and no rule is off; InvalidArgument, if a name is not one of those.
Result<Counterfactual> what_if_fixed(const sim::Timeline& timeline, std::size_t step,
                                     std::string_view names, const WhatIfOptions& options = {});

// Replays the branch with a remedy of an answer about it, at least until the moment that decided its verdict.
Result<Counterfactual> what_if_remedy(const sim::Timeline& timeline, const Remedy& remedy,
                                      const WhatIfOptions& options = {});
// The same for a remedy that the user has typed, such as "pre-vote" or "election-timeout=3000". A setting changes
// before this step, and an option is given to this step's request.
// Errors: InvalidArgument, if there is no such remedy, its value is wrong, or the step is not a request that takes it.
Result<Counterfactual> what_if_remedy(const sim::Timeline& timeline, std::size_t step,
                                      std::string_view words, const WhatIfOptions& options = {});

// Returns a copy of the timeline that has the counterfactual as a new branch, with the cursor at its tip. If it is
// canceled, the branch is incomplete.
sim::Timeline with_branch(sim::Timeline timeline, const Counterfactual& other,
                          const ProgressCallback& progress_callback = {});

// The position of `other`'s current branch that corresponds to `position` of `run`'s: the same action at the same
// simulated time if there is one, or else the last step that is not later.
std::size_t matching_position(const sim::Timeline& run, std::size_t position,
                              const sim::Timeline& other);

// Says what ends differently for the clients of two branches. Empty if nothing does.
std::string compare_outcomes(const sim::Timeline& run, const sim::Timeline& other);

}  // namespace orrery::explain
