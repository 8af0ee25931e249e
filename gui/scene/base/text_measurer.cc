#include "gui/scene/base/text_measurer.h"

#include "gui/scene/base/utf8_text.h"

namespace orrery::pictures {
namespace {

class RoughRuler : public Ruler {
 public:
  double width(std::string_view words, Face face) const override {
    const Font type = type_of(face);
    const double share = type.mono ? 0.6 : type.weight >= 600 ? 0.58 : 0.54;
    return share * type.pixels * static_cast<double>(letters(words));
  }

  double height(Face face) const override { return 1.2 * type_of(face).pixels; }
};

}  // namespace

const Ruler& rough_ruler() {
  static const RoughRuler ruler;
  return ruler;
}

}  // namespace orrery::pictures
