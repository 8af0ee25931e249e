// Places messages and routes client links so that they cover nothing else. A message goes as close as possible to the
// position that its delay implies, shifted along its link first and sideways only if necessary. A client's link takes
// the shortest free route.
#pragma once

#include <optional>
#include <vector>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

// Returns nothing if there is no free place nearby.
std::optional<Rect> find_place(const Line& way, double share, Size size,
                               const std::vector<Rect>& taken, Size room);

struct ClientReach {
  Line line;
  bool is_free = true;  // false = no clear route, so this is the straight line
};

// Routes a line from a box to a ring, leaving a small gap at both ends.
ClientReach reach_for(const Rect& box, Point centre, double ring, const std::vector<Rect>& taken);

}  // namespace orrery::scene
