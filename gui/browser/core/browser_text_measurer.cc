#include "gui/browser/core/browser_text_measurer.h"

namespace orrery::browser {

extern "C" {
__attribute__((import_module("page"), import_name("width"))) double page_width(
    const char* text, std::size_t size, int pixels, int weight, int mono);
__attribute__((import_module("page"), import_name("height"))) double page_height(int pixels,
                                                                                 int weight,
                                                                                 int mono);
}

double BrowserTextMeasurer::width(std::string_view text, scene::Face face) const {
  const scene::Font type = scene::type_of(face);
  return page_width(text.data(), text.size(), type.pixels * percent_ / 100, type.weight,
                    type.mono ? 1 : 0);
}

double BrowserTextMeasurer::height(scene::Face face) const {
  const scene::Font type = scene::type_of(face);
  return page_height(type.pixels * percent_ / 100, type.weight, type.mono ? 1 : 0);
}

// Matches the metrics of gui/qt/paint/theme.cc.
scene::Metrics BrowserTextMeasurer::metrics() const {
  const double scale = percent_ / 100.0;
  scene::Metrics out{.percent = percent_, .measurer = this};
  for (double* one : {&out.line, &out.small, &out.ch, &out.gap}) *one *= scale;
  return out;
}

}  // namespace orrery::browser
