#include "gui/scene/queries/member_release.h"

#include <algorithm>
#include <set>

#include "base/switches/bugs.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::scene {

// Orrery has no model of 3.2 and 3.3. The preset mixed-3.2-3.3 runs 3.4 with the bugs of each, and is the only way to
// start members with different bugs.
std::string release_of(const sim::World& world, std::uint32_t no) {
  const server::Version version = world.member(no).plan().version;
  const auto& bugs = world.config().bugs;
  const bool is_preset = std::ranges::adjacent_find(bugs, std::not_equal_to()) != bugs.end();
  if (is_preset && no <= bugs.size() && version == server::Version::V3_4) {
    if (bugs[no - 1].has(server::Bug::ApplyChecksLeasePerm)) return "v3.3";
    if (bugs[no - 1].has(server::Bug::LeaseRevokeWithoutRootToken)) return "v3.2";
  }
  return std::string(to_text(version));
}

std::vector<std::string> releases_in(const sim::World& world) {
  std::set<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!invariants::was_removed(world.member(no))) out.insert(release_of(world, no));
  }
  return {out.begin(), out.end()};
}

}  // namespace orrery::scene
