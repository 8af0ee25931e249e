// Switches a bug off in a running world, and attaches a recorder to the bugs' lines.
#include "base/text.h"
#include "sim/external_node/dispatch.h"
#include "sim/world.h"

namespace orrery::sim {

Result<void> World::act(ActionContext& /*effects*/, const FixBug& action) {
  bool was_on = false;
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    server::BugSet bugs = member(no).plan().bugs;
    if (!bugs.has(action.bug)) continue;
    was_on = true;
    bugs.remove(action.bug);
    server::Member& changed = edit_member(no);
    changed.switch_bugs(bugs);
    if (!changed.up()) continue;
    // The bug may have kept a lane waiting.
    for (const server::LaneId& lane : member_lanes(changed)) refresh_lane(no, changed, lane);
  }
  if (was_on) return {};
  return fail(Errc::InvalidState, text("no member has the bug {}", server::to_text(action.bug)));
}

void World::record_bugs(switches::BugRecorder* recorder) {
  for (std::uint32_t no = 1; no <= members_.size(); ++no) {
    server::BugSet bugs = member(no).plan().bugs;
    if (bugs.empty()) continue;
    bugs.set_recorder(recorder);
    edit_member(no).switch_bugs(bugs);
  }
}

}  // namespace orrery::sim
