// Draws a figure's views and caption as one SVG image. Markdown shows it, and the site does until the core has loaded.
#pragma once

#include <string>

#include "gui/session/figure/figure.h"

namespace orrery::gui {

// The image's <title> is the caption, and its `data-views-height` is where the views end and the caption begins.
std::string still_of(const Figure& figure);

}  // namespace orrery::gui
