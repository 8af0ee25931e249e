#include "gui/browser/core/browser_text_measurer.h"

#include <map>
#include <string>
#include <unordered_map>

namespace orrery::browser {

extern "C" {
__attribute__((import_module("page"), import_name("width"))) double page_width(
    const char* text, std::size_t size, int pixels, int weight, int mono);
__attribute__((import_module("page"), import_name("height"))) double page_height(int pixels,
                                                                                 int weight,
                                                                                 int mono);
}

namespace {

// What the browser has said about one font. The same labels recur in every picture, and asking takes microseconds.
struct MeasuredFont {
  double height = 0;
  std::unordered_map<std::string, double> widths;
};

MeasuredFont& measured(scene::Face face, int percent) {
  static std::map<std::pair<scene::Face, int>, MeasuredFont> all;
  return all[{face, percent}];
}

}  // namespace

double BrowserTextMeasurer::width(std::string_view text, scene::Face face) const {
  constexpr std::size_t kMaxWidths = 20'000;
  auto& widths = measured(face, percent_).widths;
  if (widths.size() == kMaxWidths) widths.clear();
  const auto [known, is_new] = widths.try_emplace(std::string(text));
  if (is_new) {
    const scene::Font type = scene::type_of(face);
    known->second = page_width(text.data(), text.size(), type.pixels * percent_ / 100, type.weight,
                               type.mono ? 1 : 0);
  }
  return known->second;
}

double BrowserTextMeasurer::height(scene::Face face) const {
  double& known = measured(face, percent_).height;
  const scene::Font type = scene::type_of(face);
  if (known == 0) known = page_height(type.pixels * percent_ / 100, type.weight, type.mono ? 1 : 0);
  return known;
}

// Matches the metrics of gui/qt/paint/theme.cc.
scene::Metrics BrowserTextMeasurer::metrics() const {
  const double scale = percent_ / 100.0;
  scene::Metrics out{.percent = percent_, .measurer = this};
  for (double* one : {&out.line, &out.small, &out.ch, &out.gap}) *one *= scale;
  return out;
}

}  // namespace orrery::browser
