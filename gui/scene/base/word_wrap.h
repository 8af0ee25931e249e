// Wraps text to a given width at word boundaries.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::scene {

// Wraps text to the width. A single word that is too wide is broken too.
std::vector<std::string> wrapped(const TextMeasurer& measurer, std::string_view text, Face face,
                                 double width);

struct FittedLines {
  std::vector<std::string> lines;
  Face face = Face::Small;
};

// Fits a panel's subtitle on one line, or else on two small ones. It leaves out whole clauses from the end, or even all
// of them, rather than cut a word.
FittedLines fit_subtitle(const TextMeasurer& measurer, std::string_view text, Face face,
                         double width);

class WordWrapper {
 public:
  WordWrapper(Picture& picture, const Metrics& metrics)
      : picture_(picture), metrics_(metrics), measurer_(*metrics.measurer) {}

  const TextMeasurer& measurer() const { return measurer_; }
  double line_height(Face face) const;
  double height(const std::string& text, Face face, double width) const {
    return line_height(face) * static_cast<double>(wrapped(measurer_, text, face, width).size());
  }
  // Draws a wrapped paragraph as one item below `corner`, and returns its height.
  double write(Point corner, double width, const std::string& text, Color color = Color::Text,
               Face face = Face::Normal);

 private:
  Picture& picture_;
  const Metrics& metrics_;
  const TextMeasurer& measurer_;
};

}  // namespace orrery::scene
