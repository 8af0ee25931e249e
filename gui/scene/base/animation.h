// Interpolates between two pictures to animate a step. It is a pure function of the pictures and a fraction, so any
// frame can be computed. Parts with the same name move and morph. A part that appears or disappears travels from or
// to Part::elsewhere, or otherwise fades.
#pragma once

#include "gui/scene/base/picture.h"

namespace orrery::scene {

inline constexpr int kMotionMillis = 280;
inline constexpr int kRingMillis = 1'000;

// `share` goes from 0 (`before`) to 1 (`now`). The items are always those of `now`.
Picture between(const Picture& before, const Picture& now, double share);

// Reports whether there is anything to animate.
bool differs(const Picture& before, const Picture& now);

// For reduced motion: `now`, with a ring around each new or changed part.
Picture ringed(const Picture& before, const Picture& now);

}  // namespace orrery::scene
