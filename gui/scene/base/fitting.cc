#include "gui/scene/base/fitting.h"

#include <algorithm>
#include <optional>

namespace orrery::scene {
namespace {

// However little a view shows now, the next steps may bring a subject that needs this much. It is at a text size of
// 100 %.
constexpr Size kRoomForAnySubject{520, 290};
// A view that has to fold anyway gives up a few more rows for text that is easier to read.
constexpr std::size_t kLargestFoldedSize = 2;

class EnlargedMeasurer : public TextMeasurer {
 public:
  EnlargedMeasurer(const TextMeasurer& plain, std::size_t size) : plain_(plain), size_(size) {}

  double width(std::string_view text, Face face) const override {
    return plain_.width(text, enlarged_face(face, size_));
  }
  double height(Face face) const override { return plain_.height(enlarged_face(face, size_)); }

 private:
  const TextMeasurer& plain_;
  std::size_t size_;
};

int percent_at(const Scene& scene, std::size_t size) {
  return scene.metrics.percent * kFacePercents.at(size) / 100;
}

// Nothing if it does not fit even as it is.
std::optional<std::size_t> largest_size_for(const Scene& scene, Size natural) {
  for (std::size_t size = kFacePercents.size(); size-- > 0;) {
    const double factor = kFacePercents.at(size) / 100.0;
    if (natural.width() * factor <= scene.viewport_size.width() &&
        natural.height() * factor <= scene.viewport_size.height())
      return size;
  }
  return std::nullopt;
}

std::optional<std::size_t> held_size(const Scene& scene) {
  const Framing& held = scene.view.held;
  if (held.panel != scene.viewport_size || held.member != scene.member) return std::nullopt;
  for (std::size_t size = 0; size < kFacePercents.size(); ++size) {
    if (percent_at(scene, size) == held.text_percent) return size;
  }
  return std::nullopt;
}

std::size_t choose_size(const Scene& scene, FittedView view) {
  const double scale = scene.metrics.percent / 100.0;
  const std::size_t largest = largest_size_for(scene, {kRoomForAnySubject.width() * scale,
                                                       kRoomForAnySubject.height() * scale})
                                  .value_or(0);
  // Two runs side by side must have the same scale.
  if (largest == 0 || scene.beside != nullptr) return 0;
  const NaturalSize natural = view.measure(scene);
  const std::size_t of_subject = largest_size_for(scene, natural.subject).value_or(0);
  if (const auto held = held_size(scene); held && *held <= std::min(largest, of_subject))
    return *held;
  std::optional<std::size_t> whole;
  for (const Size one : natural.whole) {
    if (!whole) whole = largest_size_for(scene, one);
  }
  const std::size_t size = std::min({largest, of_subject, whole.value_or(kLargestFoldedSize)});
  return size - std::min(size, static_cast<std::size_t>(std::max(0, -2 * scene.view.zoom)));
}

}  // namespace

Picture draw_fitted(const Scene& scene, FittedView view) {
  const std::size_t size = choose_size(scene, view);
  if (size == 0) return view.draw(scene);
  const EnlargedMeasurer measurer(*scene.metrics.measurer, size);
  Scene enlarged = scene;
  Metrics& metrics = enlarged.metrics;
  metrics.measurer = &measurer;
  metrics.percent = percent_at(scene, size);
  for (double* length : {&metrics.line, &metrics.small, &metrics.ch, &metrics.gap})
    *length *= kFacePercents.at(size) / 100.0;
  Picture out = view.draw(enlarged);
  for (Shape& shape : out.shapes) {
    if (shape.kind == Shape::Kind::Text) shape.face = enlarged_face(shape.face, size);
  }
  return out;
}

}  // namespace orrery::scene
