#include "script/console/live_branch.h"

#include "base/assert.h"

namespace orrery::script {

const std::string& LiveBranch::name(const sim::Timeline& timeline) const {
  check(branch_.has_value(), "there is a live branch");
  return timeline.branches()[*branch_].name;
}

bool LiveBranch::has_cursor_at_tip(const sim::Timeline& timeline) const {
  check(branch_.has_value(), "there is a live branch");
  return timeline.branch() == *branch_ && timeline.at_tip();
}

sim::World LiveBranch::world_at_tip(const sim::Timeline& timeline) const {
  if (has_cursor_at_tip(timeline)) return timeline.world();
  sim::Timeline copy = timeline;
  check(copy.switch_to(name(timeline)).has_value(), "the live branch exists");
  return copy.world();
}

void LiveBranch::collect_responses(const sim::Timeline& timeline) {
  if (branch_ != timeline.branch()) return;
  const auto& produced = timeline.world().external_responses();
  responses_.insert(responses_.end(), produced.begin(), produced.end());
}

}  // namespace orrery::script
