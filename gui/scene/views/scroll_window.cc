#include "gui/scene/views/scroll_window.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {
namespace {

ScrollRange window_range(double content, double window, double pitch,
                         std::optional<std::int64_t> requested, bool starts_at_end) {
  const auto max_first =
      static_cast<std::int64_t>(std::ceil(std::max(0.0, content - window) / pitch));
  return {.position = std::min(requested.value_or(starts_at_end ? max_first : 0), max_first),
          .max = max_first,
          .page = std::max<std::int64_t>(1, static_cast<std::int64_t>(window / pitch) - 1)};
}

// Copies the part of `content` that lies in `window`, moved to the panel's corner.
void copy_window(Picture content, const Rect& window, Picture& out) {
  const Point by = -window.top_left();
  const auto is_seen = [&](const Rect& at) {
    return at.normalized().adjusted(-1, -1, 1, 1).intersects(window);
  };
  for (Shape& shape : content.shapes) {
    if (!is_seen(shape.at)) continue;
    shape.at.translate(by);
    out.add(std::move(shape));
  }
  for (Item& item : content.items) {
    const bool is_line = !item.along.is_null();
    if (!is_seen(is_line ? Rect(item.along.p1(), item.along.p2()) : item.area)) continue;
    item.area = item.area.intersected(window);
    if (!item.area.is_null()) item.area.translate(by);
    if (is_line) item.along = item.along.translated(by);
    out.item(std::move(item));
  }
}

}  // namespace

Picture draw_scrolled(const RunFacts& run, const Scene& scene,
                      Picture (*draw)(const RunFacts& run, const Scene& scene),
                      ScrollAnchor anchor) {
  Scene inner = scene;
  inner.visible = Rect(Point(), scene.viewport_size);
  Picture content = draw(run, inner);
  if (content.size.width() <= scene.viewport_size.width() &&
      content.size.height() <= scene.viewport_size.height()) {
    content.size = scene.viewport_size;
    return content;
  }
  Canvas canvas(scene);
  canvas.forbid_zoom();
  const double pitch = canvas.px(20);
  const Size window(canvas.width(), std::max(0.0, canvas.height() - canvas.px(22)));
  const ScrollRange rows = window_range(content.size.height(), window.height(), pitch,
                                        scene.view.row, anchor == ScrollAnchor::Bottom);
  const ScrollRange columns =
      window_range(content.size.width(), window.width(), pitch, scene.view.column, false);
  inner.visible = Rect(Point(static_cast<double>(columns.position) * pitch,
                             static_cast<double>(rows.position) * pitch),
                       window);
  if (rows.position != 0 || columns.position != 0) content = draw(run, inner);
  std::string subtitle = std::move(content.subtitle);
  copy_window(std::move(content), inner.visible, canvas.picture());
  canvas.scroll_rows(rows);
  canvas.scroll_columns(columns);
  canvas.picture().box(Rect(0, window.height(), canvas.width(), canvas.px(22)), Color::Card);
  canvas.rule(window.height());
  Rect footer = canvas.line_at(window.height() + 1, canvas.px(20));
  canvas.controls(footer);
  return canvas.finish(std::move(subtitle));
}

}  // namespace orrery::scene
