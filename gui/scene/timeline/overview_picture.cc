#include "gui/scene/timeline/overview_picture.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "base/text.h"

namespace orrery::scene {
namespace {

constexpr double kOverviewEdge = 4;  // units: pixels
constexpr double kOverviewBar = 6;   // with the gap behind it
constexpr double kLeastStretch = 12;

// Counts the narrated steps in each bar's interval.
std::vector<int> told_in(const narration::BranchSummary& branch_summary, std::size_t length,
                         std::size_t bars) {
  std::vector<int> out(bars);
  const std::vector<narration::Rank>& ranks = branch_summary.ranks();
  for (std::size_t at = 0; at < ranks.size(); ++at) {
    if (ranks[at] <= narration::Rank::Story) ++out[std::min(bars - 1, at * bars / length)];
  }
  return out;
}

// A bar's height shows its number of narrated steps.
void draw_bars(Picture& picture, const std::vector<int>& told) {
  const int most = std::max(1, *std::ranges::max_element(told));
  const double bottom = picture.size.height() - 4;
  for (std::size_t i = 0; i < told.size(); ++i) {
    if (told[i] == 0) continue;
    const double high = std::max(3.0, (picture.size.height() - 12) * told[i] / most);
    const double left = kOverviewEdge + static_cast<double>(i) * kOverviewBar;
    picture.box(Rect(left, bottom - high, kOverviewBar - 3, high), Color::Wire);
  }
}

void draw_stretch(Picture& picture, const OverviewScale& scale, StepRange seen) {
  const double left = scale.x_of(seen.from);
  const double wide = std::max(kLeastStretch, scale.x_of(seen.to) - left);
  const Rect at(std::min(left, scale.width - wide - 2), 1, wide, picture.size.height() - 3);
  picture.add({.kind = Shape::Kind::Round, .at = at, .fill = Color::SelectedTint, .alpha = 0.6});
  picture.round(at, Color::None, Color::Accent, 2);
  picture.item({.area = at, .name = text("steps {} to {}", seen.from, seen.to)});
}

}  // namespace

double OverviewScale::x_of(std::size_t position) const {
  const double share = static_cast<double>(position) / static_cast<double>(length);
  return kOverviewEdge + (width - 2 * kOverviewEdge) * std::min(1.0, share);
}

std::size_t OverviewScale::position_at(double x) const {
  const double track = std::max(1.0, width - 2 * kOverviewEdge);
  const double share = std::clamp((x - kOverviewEdge) / track, 0.0, 1.0);
  return static_cast<std::size_t>(std::llround(share * static_cast<double>(length)));
}

Picture draw_overview(const narration::BranchSummary& branch_summary, std::size_t length,
                      StepRange seen, Size room) {
  Picture picture{.size = room};
  picture.round(Rect(0, 0, room.width() - 1, room.height() - 1), Color::Page, Color::Line, 1, 6);
  const double track = room.width() - 2 * kOverviewEdge;
  const auto bars = static_cast<std::size_t>(std::max(1.0, track / kOverviewBar));
  draw_bars(picture, told_in(branch_summary, length, bars));
  draw_stretch(picture, {.length = length, .width = room.width()}, seen);
  return picture;
}

}  // namespace orrery::scene
