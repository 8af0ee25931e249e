#include "gui/scene/base/text_measurer.h"

#include "gui/scene/base/utf8_text.h"

namespace orrery::scene {
namespace {

class RoughMeasurer : public TextMeasurer {
 public:
  double width(std::string_view text, Face face) const override {
    const Font type = type_of(face);
    const double proportional = type.weight >= 600 ? 0.58 : 0.54;
    const double share = type.mono ? 0.6 : proportional;
    return share * type.pixels * static_cast<double>(letters(text));
  }

  double height(Face face) const override { return 1.2 * type_of(face).pixels; }
};

}  // namespace

const TextMeasurer& rough_measurer() {
  static const RoughMeasurer measurer;
  return measurer;
}

}  // namespace orrery::scene
