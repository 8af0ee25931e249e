// Lays out larger or partitioned clusters. Members go clockwise in two columns with their logs on the outside, with
// one on top if their number is odd. The two sides of a partition get a panel each, side by side or stacked. Columns
// are curved so that a link between their ends misses the middle member. Clients are in rows at the bottom of their
// member's panel.
#pragma once

#include <vector>

#include "gui/scene/stage/stage_layout.h"

namespace orrery::scene {

inline constexpr double kEdge = 24;       // between the room's sides and the first thing
inline constexpr double kBesideGap = 11;  // between a member's halo and its log

StageLayout plan_columns(const Headcount& node_pool, Size room, const StageSizes& sizes);

// How many cells a log of this width has room for: `least` to kMostCells.
std::size_t slots_in(double width, std::size_t least, const StageSizes& sizes);
// Of what a member is, with its log.
double height_beside(const StageSizes& sizes);

// What a member is, its log, and its votes where `room` is high enough: below each other, beside it from x = left on.
// is_free_below: no link leads away there.
void seat_beside(StageSeat& seat, double left, Size room, const StageSizes& sizes,
                 bool is_free_below);
// Of the same size, from the left, as many rows as it takes; they begin at the top of `area`, whose height is ignored.
std::vector<Rect> cards_in_rows(const Rect& area, Size size, std::size_t count);

}  // namespace orrery::scene
