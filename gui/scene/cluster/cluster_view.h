// Declares the Cluster view.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// The members, their links and clients, and the messages in flight, at any size.
Picture draw_cluster(const Scene& scene);

}  // namespace orrery::scene
