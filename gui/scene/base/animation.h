// Motion: what a picture looks like on its way from the one before.
//   used by: PicturePanel, tests    uses: picture.h
//   ideas:   a function of two pictures and a share of the way, so that any moment can be looked at. Parts of the same
//            name are one thing: it moves and changes; what is new comes from somewhere, what is gone goes
//            somewhere (Part::elsewhere), or else it fades.
#pragma once

#include "gui/scene/base/picture.h"

namespace orrery::scene {

inline constexpr int kMotionMillis = 280;
inline constexpr int kRingMillis = 1'000;

// 0 = as before, 1 = now; its items are those of now at any time.
Picture between(const Picture& before, const Picture& now, double share);

// Is there anything to move?
bool differs(const Picture& before, const Picture& now);

// For who wants nothing to move: `now`, with a ring around each part that is new or has changed.
Picture ringed(const Picture& before, const Picture& now);

}  // namespace orrery::scene
