// Switches a safety rule off or on in a running world.
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "sim/external_node/dispatch.h"
#include "sim/world.h"

namespace orrery::sim {

bool changes_a_member(const World& world, const SetRule& action) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const bool is_on = !world.member(no).plan().omitted_rules.has(action.rule);
    if (action.applies_to(no) && is_on != action.on) return true;
  }
  return false;
}

Result<void> World::act(ActionContext& /*effects*/, const SetRule& action) {
  if (action.member > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", action.member));
  }
  if (!config_.program.empty()) {
    return fail(Errc::Unsupported,
                "safety rules can be turned on or off only in the built-in etcd, not in an "
                "external program");
  }
  if (!changes_a_member(*this, action)) {
    return fail(Errc::InvalidState,
                text("the safety rule {} is already {}", server::row_of(action.rule).name,
                     action.on ? "on" : "off"));
  }
  ever_omitted_rules_.set(action.rule, true);
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    if (!action.applies_to(no)) continue;
    server::Member& changed = edit_member(no);
    changed.switch_rule(action.rule, action.on);
    if (!changed.up()) continue;
    // A lane may have been waiting for the rule's condition.
    for (const server::LaneId& lane : member_lanes(changed)) refresh_lane(no, changed, lane);
  }
  return {};
}

}  // namespace orrery::sim
