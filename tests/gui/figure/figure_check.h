// Tries a figure's controls as a reader could, to find commands that fail and captions that are false or unreachable.
#pragma once

#include <string>
#include <vector>

#include "gui/session/figure/figure.h"

namespace orrery::gui {

// Each control must work and have a true caption the first time that it is offered. Later uses may fall back on the
// narration. Returns a message for each problem.
std::vector<std::string> problems_of(const Figure& opening);

}  // namespace orrery::gui
