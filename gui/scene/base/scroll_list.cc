#include "gui/scene/base/scroll_list.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::scene {

std::size_t scroll_list(Canvas& canvas, const Rect& area, std::int64_t requested_row,
                        std::size_t visible, std::size_t total) {
  constexpr std::int64_t kRowsPerNotch = 3;
  auto& gestures = canvas.picture().gestures;
  std::erase_if(gestures, [](const auto& one) { return one.first.starts_with("zoom"); });
  if (total <= visible) return 0;
  const auto max_first = static_cast<std::int64_t>(total - visible);
  const std::int64_t first = std::clamp<std::int64_t>(requested_row, 0, max_first);
  const std::int64_t page = std::max<std::int64_t>(1, static_cast<std::int64_t>(visible) - 1);
  canvas.scroll_rows({.position = first, .least = 0, .max = max_first, .page = page});
  if (first > 0) gestures["up"] = text("row {}", first - kRowsPerNotch);
  if (first < max_first)
    gestures["down"] = text("row {}", std::min(max_first, first + kRowsPerNotch));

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
  paging_item("page-up", kPreviousPage, area.top(), thumb.top());
  paging_item("page-down", kNextPage, thumb.bottom(), area.bottom());
  return static_cast<std::size_t>(first);
}

}  // namespace orrery::scene
