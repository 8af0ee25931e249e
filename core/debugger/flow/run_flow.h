// RunFlow finds the two ends of a hand-over in a run. It replays a private copy of the timeline, and continues that by
// the default schedule, so that it can tell what will happen without changing the user's run.
//   units: a step is identified by the timeline position that it leads to; step 0 means that there is none
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "base/progress_callback.h"
#include "debugger/flow/step_flow.h"
#include "sim/timeline.h"

namespace orrery::flow {

// How far Continue and line stepping run the simulation on.
inline constexpr Nanos kContinueTime = seconds(10);

// What became of an item. With step 0, it still waits at the limit.
struct ItemFate {
  std::size_t step = 0;
  std::optional<LossReason> loss = {};
};

// Thrown by a RunFlow whose callback has canceled. What it had found by then stays valid.
struct Interrupted {};

class RunFlow {
 public:
  explicit RunFlow(const sim::Timeline& timeline);

  // Takes over the steps that the user's run has gained. Returns false, and must then be discarded, if that is on
  // another branch or did something else than was foreseen.
  bool follow(const sim::Timeline& timeline);
  // How many of the recorded steps the timeline's branch is known to have too.
  std::size_t shared_steps(const sim::Timeline& timeline) const;
  void report_to(const ProgressCallback& progress) { progress_ = progress; }

  // The length of the user's run.
  std::size_t recorded() const { return recorded_; }
  // Whether the step exists, or comes within kContinueTime of the run's end.
  bool reaches(std::size_t step);
  // These require reaches(step).
  sim::Action action(std::size_t step) const { return timeline_.action_before(step); }
  sim::World world_at(std::size_t position);
  // Valid until the next call.
  const StepFlow& at(std::size_t step);

  ItemFate fate_of(const WorkItem& item, std::size_t put_step);

 private:
  void report();

  ProgressCallback progress_;
  std::size_t calls_ = 0;   // of report()
  sim::Timeline timeline_;  // its cursor is at its end, once it has run on
  std::size_t recorded_;
  std::size_t length_;
  std::optional<Nanos> limit_;
  std::map<std::size_t, std::vector<StepFlow>> blocks_;
  sim::World replayed_;  // where the last replay ended, which is often where the next one starts
  std::size_t replayed_to_;
  std::map<std::size_t, sim::World> worlds_;
};

}  // namespace orrery::flow
