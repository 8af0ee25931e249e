#include "sim/replay.h"

#include "base/assert.h"
#include "datadir/paths.h"

namespace orrery::sim {

void walk_on(const Timeline& timeline, std::size_t position, World& world) {
  const Action& action = timeline.action_before(position + 1);
  if (position + 1 == timeline.position()) {
    world = timeline.world();  // equal, and memory is shared from here on
  } else if (reads_large_store(world, action)) {
    Timeline own = timeline;  // it may keep more worlds
    world = own.world_at(position + 1);
  } else {
    const auto done = world.perform(action);
    check(done.has_value(), "a recorded action can be performed again");
  }
}

bool reads_large_store(const World& world, const Action& action) {
  constexpr std::uint64_t kLarge = 16'000'000;
  const disk::Disk* disk = nullptr;
  if (const auto* install = get_if<Install>(&action)) disk = &install->archive.disk();
  if (const auto* restart = get_if<Restart>(&action)) {
    disk = &world.member(restart->member).disk();
  }
  return disk != nullptr && disk->size(datadir::kDbPath).value_or(0) > kLarge;
}

}  // namespace orrery::sim
