// Holds the short description of each panel that F1 shows.
#pragma once

#include <string_view>

namespace orrery::scene {

// The help text for a panel name such as "console" or "raft-logs". Empty if there is none.
std::string_view part_description(std::string_view name);

}  // namespace orrery::scene
