// Draws the Storage view, which follows a request through one member to its files. Memory is above disk, so data
// becomes durable as it moves down. Color shows an entry's term, and dashed outlines mark data that is only in
// memory. Given an AfterCrash, the data that a crash would lose is faded.
#pragma once

#include "gui/scene/base/scene.h"
#include "gui/scene/member_detail/after_crash.h"

namespace orrery::scene {

// The maximum number of items shown of each kind.
inline constexpr std::size_t kMostShown = 32;

// Draws scene.member.
// requires: `after` is given if that member is down
Picture draw_storage(const Scene& scene, const AfterCrash* after);

}  // namespace orrery::scene
