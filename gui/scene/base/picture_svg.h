// Writes a picture as a small SVG image that follows the reader's light or dark mode. It needs no toolkit and no font:
// text is measured with a built-in table and each line states its width, so the bytes are the same on every system
// and labels keep their places in whatever font the viewer has.
#pragma once

#include <string>
#include <string_view>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

// Lay the picture out with this measurer.
const TextMeasurer& svg_measurer();

// `attributes` is added to the root element as it is.
std::string to_svg(const Picture& picture, std::string_view title,
                   std::string_view attributes = {});

}  // namespace orrery::scene
