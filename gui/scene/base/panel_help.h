// Holds the short description of each panel that F1 shows.
#pragma once

#include <string_view>

namespace orrery::scene {

// By the part's name: "stage", "raft-logs", ...; empty = there is nothing to say.
std::string_view part_words(std::string_view name);

}  // namespace orrery::scene
