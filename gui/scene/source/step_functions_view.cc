// Lists the functions that the last step went through, and holds the helpers that the workspace's lists share.
#include <algorithm>

#include "base/text.h"
#include "gui/scene/source/code_view.h"

namespace orrery::scene {

std::string place_text(const script::SourcePlace& place) {
  return text("{}:{}", script::short_file_name(place.file->path()), place.line);
}

std::size_t scroll_list(Canvas& canvas, const Rect& area, std::int64_t wanted, std::size_t visible,
                        std::size_t total) {
  constexpr std::int64_t kRowsPerNotch = 3;
  auto& gestures = canvas.picture().gestures;
  std::erase_if(gestures, [](const auto& one) { return one.first.starts_with("zoom"); });
  if (total <= visible) return 0;
  const auto most = static_cast<std::int64_t>(total - visible);
  const std::int64_t first = std::clamp<std::int64_t>(wanted, 0, most);
  const std::int64_t page = std::max<std::int64_t>(1, static_cast<std::int64_t>(visible) - 1);
  canvas.scroll_rows({.position = first, .least = 0, .most = most, .page = page});
  if (first > 0) gestures["up"] = text("row {}", first - kRowsPerNotch);
  if (first < most) gestures["down"] = text("row {}", std::min(most, first + kRowsPerNotch));

  const double row = area.height() / static_cast<double>(total);
  const Rect thumb(area.right() - canvas.px(7), area.top() + row * static_cast<double>(first),
                   canvas.px(4), row * static_cast<double>(visible));
  canvas.picture().round(thumb, Color::Wire, Color::None, 1, canvas.px(2));
  const auto paging_item = [&](const char* gesture, const char* name, double top, double bottom) {
    if (!gestures.contains(gesture)) return;
    canvas.picture().item(
        {.area = Rect(area.right() - canvas.px(10), top, canvas.px(10), bottom - top),
         .name = name,
         .view_action = gestures[gesture]});
  };
  paging_item("page-up", "Previous page", area.top(), thumb.top());
  paging_item("page-down", "Next page", thumb.bottom(), area.bottom());
  return static_cast<std::size_t>(first);
}

Picture draw_step_functions(const CodeModel& model, const Scene& scene) {
  Canvas canvas(scene);
  const std::vector<script::FunctionVisit> visits = script::functions_of(model.trace);
  const Rect area(0, canvas.px(5), canvas.width(), canvas.height() - canvas.px(8));
  if (visits.empty()) {
    canvas.empty_state(area, "No code has run here.", "Take a step to see its functions.");
    return canvas.finish({});
  }
  const script::SourceFunction* shown =
      model.shown.file == nullptr ? nullptr : model.shown.file->function_at(model.shown.line);
  const auto is_shown = [&](const script::FunctionVisit& one) {
    return one.place.file->function_at(one.place.line) == shown;
  };
  const double pitch = canvas.px(24);
  const auto visible = static_cast<std::size_t>(std::max(1.0, area.height() / pitch));
  const std::int64_t following = std::ranges::find_if(visits, is_shown) - visits.begin() + 2 -
                                 static_cast<std::int64_t>(visible);
  const std::size_t first =
      scroll_list(canvas, area, scene.view.row.value_or(following), visible, visits.size());
  Rect line = canvas.line_at(area.top(), pitch);
  for (std::size_t i = first; i < std::min(visits.size(), first + visible); ++i) {
    const script::FunctionVisit& one = visits[i];
    const bool is_marked = is_shown(one);
    if (is_marked) {
      canvas.picture().round(line.adjusted(-canvas.px(7), 1, canvas.px(3), -1), kTouchedTint);
    }
    const double end =
        canvas.write(line, one.name, Color::Text, is_marked ? Face::MonoStrong : Face::MonoDense);
    canvas.write(from_x(line, end + canvas.px(8)), script::short_file_name(one.place.file->path()),
                 Color::Muted, Face::Small, Align::Right);
    canvas.picture().item(
        {.area = line,
         .name = text("{} in {}{}", one.name, place_text(one.place), is_marked ? "; shown" : ""),
         .view_action = "open " + place_text(one.place)});
    line.translate(0, pitch);
  }
  return canvas.finish(model.trace.member == 0 ? "in order"
                                               : text("n{}, in order", model.trace.member));
}

}  // namespace orrery::scene
