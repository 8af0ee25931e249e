// Turns the answer to "Why?" into the numbered markers that the cluster view draws on members and clients.
#pragma once

#include <cstddef>
#include <vector>

#include "gui/scene/base/scene.h"
#include "sim/narration/why/why.h"

namespace orrery::scene {

// The markers for Scene::causes, numbered in list order. The cause at `position` is the chosen one.
std::vector<CauseMarker> marks_of(const narration::Answer& answer, std::size_t position);

}  // namespace orrery::scene
