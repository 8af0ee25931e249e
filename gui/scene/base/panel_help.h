// What each part of the screen is, in a sentence or two: for F1.
//   used by: MainWindow, PanelList    uses: the standard library
#pragma once

#include <string_view>

namespace orrery::scene {

// By the part's name: "stage", "raft-logs", ...; empty = there is nothing to say.
std::string_view part_words(std::string_view name);

}  // namespace orrery::scene
