// RunPast looks back through a private copy of a run, and keeps the worlds that it has seen. Both the questions about
// things and the causes of a single step are found with it.
//   units: a step is identified by the timeline position that it leads to; step 0 means "unknown"
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/timeline.h"
#include "trace/backward_search.h"
#include "trace/blocker.h"

namespace orrery::trace {

// Turns a fact about a member's memory into one about the world, which is false while the member is down.
template <class Predicate>
auto of_member(std::uint32_t no, Predicate holds) {
  return [no, holds](const sim::World& world) {
    return no >= 1 && no <= world.member_count() && world.member(no).up() &&
           holds(world.member(no).running());
  };
}

class RunPast {
 public:
  explicit RunPast(const sim::Timeline& timeline);

  sim::Timeline& run() { return run_; }
  // The reference lasts as long as this object.
  const sim::World& world_at(std::size_t position);

  // The step that made a monotonic fact true, or 0 if it always held or does not hold at `until`.
  template <class Predicate>
  std::size_t since(std::size_t until, const Predicate& holds) {
    return first_step_since(*this, until, holds);
  }
  template <class Predicate>
  std::size_t since_on(std::uint32_t member, std::size_t until, const Predicate& holds) {
    return since(until, of_member(member, holds));
  }
  // Like since(), for a fact that can change back. It looks at every step, and so gives up after some thousands.
  template <class Predicate>
  std::size_t lately(std::size_t until, const Predicate& holds) {
    constexpr std::size_t kMaxSteps = 4'000;
    if (!holds(world_at(until))) return 0;
    for (std::size_t i = 0; i < kMaxSteps && until > 0; ++i, --until) {
      if (!holds(world_before(until))) return until;
    }
    return 0;
  }

  // The step up to `until` in which a simulated or real client made the call.
  std::size_t step_of_call(std::uint32_t client, std::uint64_t call, std::size_t until);
  // The steps that caused blockers of the world at `position`. A partition is given by its last cut.
  std::vector<std::size_t> steps_behind(const std::vector<Blocker>& blockers, std::size_t position);

 private:
  // The world before the step. One replay also keeps the worlds just before that one.
  const sim::World& world_before(std::size_t step);

  sim::Timeline run_;  // a copy, so that the caller's cursor does not move
  std::map<std::size_t, sim::World> worlds_;
};

}  // namespace orrery::trace
