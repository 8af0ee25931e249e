// Interpolates between two pictures to animate a step. It is a pure function of the pictures and a fraction, so any
// frame can be computed. Parts with the same name move and morph. A part that appears or disappears travels from or
// to Part::elsewhere, or otherwise fades.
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
