// The form that the Revisions view takes for a sentence that compares two members: the same keys on both, with what
// one of them is missing.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Whether the evidence compares the shown member with another, and both are running. A filter or a scroll position
// asks for the member's whole history instead.
bool compares_revisions(const Scene& scene);
// requires: compares_revisions(scene)
Picture draw_compared_revisions(const Scene& scene);

}  // namespace orrery::scene
