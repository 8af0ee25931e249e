// Wrap: sentences of panels, broken where the room ends, so that no word is cut.
//   used by: table_layout.h and other views    uses: picture.h, text_measurer.h
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "gui/scene/base/picture.h"
#include "gui/scene/base/text_measurer.h"

namespace orrery::pictures {

// Lines that are no wider than that; a single word that is wider is broken too.
std::vector<std::string> wrapped(const Ruler& ruler, std::string_view words, Face face,
                                 double width);

class Writer {
 public:
  Writer(Picture& picture, const Metrics& metrics)
      : picture_(picture), metrics_(metrics), ruler_(*metrics.ruler) {}

  const Ruler& ruler() const { return ruler_; }
  double line_height(Face face) const;
  double height(const std::string& words, Face face, double width) const {
    return line_height(face) * static_cast<double>(wrapped(ruler_, words, face, width).size());
  }
  // From its top left corner down, one thing to point at; gives the height that it took.
  double write(Point corner, double width, const std::string& words, Ink ink = Ink::Text,
               Face face = Face::Normal);

 private:
  Picture& picture_;
  const Metrics& metrics_;
  const Ruler& ruler_;
};

}  // namespace orrery::pictures
