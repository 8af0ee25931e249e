// Draws the Why? panel: the question, its short answer, and the links from the trigger to the harm.
#pragma once

#include <cstddef>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Draws Scene::why. A click on a link gives the view action `why link N`, counted from 1.
Picture draw_why(const Scene& scene);

// The numbered circle that stands for a link, in the list and on the timeline.
void draw_link_number(Picture& picture, const WhyModel& model, std::size_t index, Point centre,
                      double radius);

}  // namespace orrery::scene
