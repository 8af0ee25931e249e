#include "gui/scene/views/previews.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/canvas.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kPreviewGap = 5;
constexpr double kPreviewTitle = 19;
constexpr double kThinnestPen = 0.5;

// Letters would be two pixels high, so a pale bar of the same length stands for them.
Shape bar_for_text(const Shape& shape, const TextMeasurer& measurer) {
  const double width = std::min(measurer.width(shape.text, shape.face), shape.at.width());
  const double height = measurer.height(shape.face) * 0.6;
  const double spare = shape.at.width() - width;
  const double left = shape.at.left() + spare * static_cast<double>(shape.align) / 2;
  return {.at = Rect(left, shape.at.centre().y() - height / 2, width, height),
          .fill = shape.pen,
          .alpha = shape.alpha * 0.5};
}

void draw_scaled(Picture& out, const Picture& picture, const Rect& area,
                 const TextMeasurer& measurer) {
  if (picture.size.empty() || area.empty()) return;
  const double scale =
      std::min(area.width() / picture.size.width(), area.height() / picture.size.height());
  const Point origin =
      area.centre() - Point(picture.size.width(), picture.size.height()) * scale / 2;
  for (const Shape& original : picture.shapes) {
    if (original.kind == Shape::Kind::Icon) continue;
    Shape shape = original.kind == Shape::Kind::Text ? bar_for_text(original, measurer) : original;
    shape.at = Rect(origin + shape.at.top_left() * scale, origin + shape.at.bottom_right() * scale);
    shape.radius *= scale;
    // What is blue or orange is the news, and must not fade with the rest.
    const bool is_news = shape.pen == Color::Accent || shape.pen == Color::Bad;
    shape.width = std::max(shape.width * scale, is_news ? 1 : kThinnestPen);
    out.add(std::move(shape));
  }
}

std::string preview_name(const ViewPreview& preview) {
  return text("Preview of {}. {}", preview.title,
              preview.is_chosen ? "Click to let your commands choose the large view again."
                                : "Click to keep it large.");
}

void draw_preview(Canvas& canvas, const ViewPreview& preview, const Rect& at,
                  const TextMeasurer& measurer) {
  canvas.outline(at, Color::None, preview.is_large ? Color::Accent : Color::Line,
                 preview.is_large ? 2 : 1, false);
  Rect title(at.left() + canvas.px(7), at.top() + canvas.px(2), at.width() - canvas.px(14),
             std::min(canvas.px(kPreviewTitle), at.height()) - canvas.px(2));
  const double end =
      canvas.write(title, canvas.fitting({preview.title, ""}, title.width(), Face::SmallStrong),
                   Color::Text, Face::SmallStrong);
  title = from_x(title, end + canvas.px(4));
  const char* const note = preview.is_chosen ? "pinned" : "";
  canvas.write(title, canvas.fitting({note, ""}, title.width(), Face::Small), Color::Accent,
               Face::Small, Align::Right);
  draw_scaled(canvas.picture(), *preview.picture,
              at.adjusted(canvas.px(4), canvas.px(kPreviewTitle), -canvas.px(4), -canvas.px(3)),
              measurer);
  canvas.picture().item({.area = at,
                         .name = preview_name(preview),
                         .view_action = std::string(kEnlargeAction) + preview.name});
}

}  // namespace

Picture draw_previews(std::span<const ViewPreview> previews, const Scene& scene) {
  Canvas canvas(scene);
  canvas.forbid_zoom();
  const double gap = canvas.px(kPreviewGap);
  const double pitch =
      (canvas.height() - 2 + gap) / static_cast<double>(std::max<std::size_t>(1, previews.size()));
  Rect at(gap, 1, canvas.width() - 2 * gap, pitch - gap);
  for (const ViewPreview& preview : previews) {
    if (!at.empty()) draw_preview(canvas, preview, at, *scene.metrics.measurer);
    at.translate(0, pitch);
  }
  return canvas.finish({});
}

}  // namespace orrery::scene
