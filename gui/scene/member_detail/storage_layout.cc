#include "gui/scene/member_detail/storage_layout.h"

#include <algorithm>

namespace orrery::scene {
namespace {

constexpr double kBandSide = 32;  // at both sides of the bands
constexpr double kInBand = 16;    // in them
constexpr double kBetween = 32;
constexpr double kFoot = 12;
constexpr double kRow = 38;  // from one row of the store to the next
constexpr double kCardStep = 68;
constexpr double kStackedBelow = 800;  // below this width, the requests go above the rest

// From left to right.
void place_columns(StorageLayout& plan, double left, double width) {
  const double calls = std::clamp(width * 0.215, plan.px(190), plan.px(252));
  plan.store_width = std::clamp(width * 0.372, plan.px(250), plan.px(520));
  plan.call = Rect(left, plan.px(40), calls, plan.px(62));
  plan.next_call = Point(0, plan.px(kCardStep));
  plan.log = left + calls + plan.px(48);
  plan.store = left + width - plan.store_width;
  plan.cells = plan.store - plan.log - plan.px(126);
  plan.log_top = plan.px(82);
  plan.changes_top = plan.px(52);
}

void stack_columns(StorageLayout& plan, double left, double width) {
  plan.call = Rect(left, plan.px(40), std::min(width, plan.px(252)), plan.px(62));
  plan.next_call = Point(plan.px(260), 0);
  plan.calls =
      std::max<std::size_t>(1, static_cast<std::size_t>((width + plan.px(8)) / plan.px(260)));
  plan.store_width = width * 0.5;
  plan.log = left;
  plan.store = left + width - plan.store_width;
  plan.cells = plan.store - plan.log - plan.px(100);
  plan.log_top = plan.px(142);
  plan.changes_top = plan.px(142);
}

}  // namespace

StorageLayout plan_storage(Size room, int percent) {
  StorageLayout plan{.scale = percent / 100.0};
  const double whole = std::max(room.width(), plan.px(460) + 2 * (kBandSide + kInBand));
  const double width = whole - 2 * (kBandSide + kInBand);
  const bool is_narrow = width < plan.px(kStackedBelow);
  if (is_narrow) {
    stack_columns(plan, kBandSide + kInBand, width);
  } else {
    place_columns(plan, kBandSide + kInBand, width);
  }
  const double least_above = plan.px(is_narrow ? 268 : 178);
  const double least_below = plan.px(172);
  const double spare =
      std::max(0.0, room.height() - least_above - least_below - plan.px(kBetween) - kFoot) / 2;
  plan.memory = Rect(kBandSide, 0, whole - 2 * kBandSide, least_above + spare);
  plan.disk = Rect(kBandSide, plan.memory.bottom() + plan.px(kBetween), whole - 2 * kBandSide,
                   least_below + spare);
  const auto more = static_cast<std::size_t>(spare / plan.px(kRow));
  plan.unsaved += more;
  plan.saved += more;
  if (!is_narrow) plan.calls += static_cast<std::size_t>(spare / plan.px(kCardStep));
  plan.flow = plan.memory.bottom() - plan.px(26);
  plan.file_top = plan.disk.top() + plan.px(72);
  plan.size = Size(whole, plan.disk.bottom() + kFoot);
  return plan;
}

}  // namespace orrery::scene
