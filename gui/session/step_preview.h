// StepPreview shows Step and Play what lies ahead, before they make the steps.
#pragma once

#include <optional>

#include "base/assert.h"
#include "narration/step_granularity.h"
#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::gui {

// Advances a copy of the world along the recorded steps, and then along the default schedule.
class StepPreview {
 public:
  StepPreview(const sim::Timeline& timeline, const sim::ExternalNodeInterface& programs)
      : timeline_(timeline),
        programs_(programs),
        world_(timeline.world()),
        position_(timeline.position()) {}

  const sim::World& world() const { return world_; }
  std::size_t steps() const { return position_ - timeline_.position(); }
  bool is_recorded() const { return position_ < timeline_.branches()[timeline_.branch()].length(); }

  // An event includes the replies of external nodes, and a partition includes all of its cuts.
  bool is_within_event() const {
    if (world_.awaited_program() != 0) return true;
    if (!is_recorded() || position_ == 0) return false;
    return narration::is_act_of_people(timeline_.action_before(position_)) &&
           narration::is_act_of_people(timeline_.action_before(position_ + 1)) &&
           !sim::begins_line(timeline_, position_ + 1);
  }

  // Returns nothing if there is no step, or if it fails. The real step then reports the error.
  std::optional<sim::Action> advance() {
    if (is_recorded()) {
      sim::walk_on(timeline_, position_++, world_);
      return timeline_.action_before(position_);
    }
    auto action = new_action();
    if (!action && world_.awaited_program() == 0) return std::nullopt;
    ++position_;
    try {
      if (action && world_.perform(*action)) return action;
    } catch (const ContractViolation&) {
      return std::nullopt;
    }
    return std::nullopt;
  }

 private:
  std::optional<sim::Action> new_action() const {
    const std::uint32_t awaited = world_.awaited_program();
    if (awaited == 0) return world_.next();
    const auto reply = programs_.ask(world_, awaited);
    return reply ? std::optional(sim::Action(*reply)) : std::nullopt;
  }

  const sim::Timeline& timeline_;
  const sim::ExternalNodeInterface& programs_;
  sim::World world_;
  std::size_t position_;
};

}  // namespace orrery::gui
