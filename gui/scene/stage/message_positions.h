// Places: where on its way a message can lie, and how a client's line reaches its member, without covering anything;
// arithmetic only.
//   used by: draw_link.cc, draw_message.cc, tests    uses: geometry.h
//   ideas:   a message lies as near to where its delay puts it as others leave room: along the way first, beside it
//            when it must. A line takes the shortest way that is free.
#pragma once

#include <optional>
#include <vector>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

// Nothing: there is no free place near by.
std::optional<Rect> find_place(const Line& way, double share, Size size,
                               const std::vector<Rect>& taken, Size room);

struct ClientReach {
  Line line;
  bool is_free = true;  // false: there is no way past everything, so this is the straight one
};

// From a box to a ring, a little away from both.
ClientReach reach_for(const Rect& box, Point centre, double ring, const std::vector<Rect>& taken);

}  // namespace orrery::scene
