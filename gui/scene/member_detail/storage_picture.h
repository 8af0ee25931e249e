// StoragePicture: one member from a request to its files: memory above, disk below, so that what moves down is safe.
//   used by: storage_view.cc, tests    uses: member_contents.h, after_crash.h, storage_layout.h
//   ideas:   a colour is an entry's term, dashed is what memory alone has. With an AfterCrash what would be gone is a
//            ghost, and what would be left is what the engine has found.
#pragma once

#include "gui/scene/base/scene.h"
#include "gui/scene/member_detail/after_crash.h"

namespace orrery::scene {

// More of a kind is never shown.
inline constexpr std::size_t kMostShown = 32;

// Of scene.member. requires: `after` is given when that is down
Picture draw_storage(const Scene& scene, const AfterCrash* after);

}  // namespace orrery::scene
