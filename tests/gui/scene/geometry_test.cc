// Tests layout arithmetic without a window.
#include <gtest/gtest.h>

#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

TEST(TimelineGeometry, PositionsAndPixelsAreInverse) {
  for (const std::size_t length : {1U, 40U, 399U, 5'000U}) {
    const auto geometry = lay_out_timeline(length, length / 2, Size(1200, 100), Metrics{});
    for (std::size_t at = geometry.first; at <= geometry.last; at += 1 + length / 37) {
      const std::size_t found = geometry.position_at(geometry.x_of(at));
      EXPECT_EQ(found, at);
    }
  }
}

TEST(TimelineGeometry, FarTooManyStepsShowTheCursorsSurroundings) {
  const auto geometry = lay_out_timeline(10'000'000, 7'000'000, Size(1200, 100), Metrics{});
  EXPECT_LT(geometry.first, 7'000'000U);
  EXPECT_GT(geometry.last, 7'000'000U);
  EXPECT_LT(geometry.last - geometry.first, 100'000U);
}

TEST(TimelineGeometry, OutsideTheTrackIsItsEnd) {
  const auto geometry = lay_out_timeline(100, 0, Size(1200, 100), Metrics{});
  EXPECT_EQ(geometry.position_at(-500), 0U);
  EXPECT_EQ(geometry.position_at(99'999), 100U);
}

}  // namespace
}  // namespace orrery::scene
