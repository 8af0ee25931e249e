// Changes the members' flags in a running world.
#include "sim/external_node/dispatch.h"
#include "sim/world.h"

namespace orrery::sim {

Result<void> World::act(ActionContext& effects, const SetFlags& action) {
  if (action.flags.empty()) return fail(Errc::InvalidArgument, "expected at least one flag");
  if (!config_.program.empty()) {
    return fail(Errc::Unsupported,
                "flags can be changed only in the built-in etcd, not in an external program");
  }
  OrderedMap<std::uint32_t, server::Settings> changed;
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    const auto settings = server::with_flags(settings_of(no), action.flags);
    if (!settings) return fail(settings.error());
    changed.put(no, *settings);
  }
  own_settings_ = std::move(changed);
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    if (!member(no).up()) continue;
    server::Effects member_effects = effects.step(*this, no);
    server::Member& running = edit_member(no);
    server::adopt_settings(member_effects, running);
    for (const server::LaneId& lane : member_lanes(running)) refresh_lane(no, running, lane);
  }
  return {};
}

}  // namespace orrery::sim
