// Draws a figure's views and caption as one SVG image. Markdown shows it, and the site does until the core has loaded.
#pragma once

#include <cstdint>
#include <string>

#include "gui/session/figure/figure.h"

namespace orrery::gui {

// A story's opening is only its setup, so its still goes on with each step's caption and the last picture.
enum class StillParts : std::uint8_t { Opening, WholeStory };

// The image's <title> is the opening caption, and its `data-views-height` is where the opening's views end.
std::string still_of(const Figure& figure, StillParts parts = StillParts::Opening);

}  // namespace orrery::gui
