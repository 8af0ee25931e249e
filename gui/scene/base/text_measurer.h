// TextMeasurer is the interface through which views measure text. Each front end implements it with the fonts that it
// paints with (for Qt, gui/qt/paint/font_measurer.h).
#pragma once

#include <string_view>

#include "gui/scene/base/color.h"

namespace orrery::scene {

class TextMeasurer {
 public:
  virtual ~TextMeasurer() = default;

  // The width of UTF-8 text on one line.
  virtual double width(std::string_view text, Face face) const = 0;
  // The line height, without leading.
  virtual double height(Face face) const = 0;
};

// Approximates text widths at 100% zoom, for callers that have no fonts.
const TextMeasurer& rough_measurer();

// Sizes that pictures are laid out with, in pixels; plain numbers, so that tests need no font.
struct Metrics {
  double line = 17;   // the line height of normal text
  double small = 14;  // the line height of small text
  double ch = 7;      // an average character
  double gap = 6;
  int percent = 100;                                 // the size of the text
  const TextMeasurer* measurer = &rough_measurer();  // for this size; it outlives every picture
};

}  // namespace orrery::scene
