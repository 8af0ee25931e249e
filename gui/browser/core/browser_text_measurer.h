// BrowserTextMeasurer asks the browser (page/core.js) to measure text with the fonts that it paints with.
#pragma once

#include "gui/scene/base/text_measurer.h"

namespace orrery::browser {

class BrowserTextMeasurer : public scene::TextMeasurer {
 public:
  explicit BrowserTextMeasurer(int percent) : percent_(percent) {}

  double width(std::string_view text, scene::Face face) const override;
  double height(scene::Face face) const override;
  // The result refers to this measurer.
  scene::Metrics metrics() const;

 private:
  int percent_;
};

}  // namespace orrery::browser
