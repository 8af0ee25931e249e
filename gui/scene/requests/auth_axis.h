// Draws the middle of the Auth view: each role's permissions and the user's merged ranges as bars on one key axis, and
// each key that was looked up as a line across them. The axis is ordinal: the ends of the ranges are evenly spaced. If
// there are too many, it shows those around the deciding key and counts the rest.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/requests/auth_subject.h"

namespace orrery::scene {

// Returns a description of what is left out, or nothing if everything is shown.
std::string draw_permission_axis(Canvas& canvas, const Scene& scene, const Rect& area,
                                 const AuthSubject& subject);

}  // namespace orrery::scene
