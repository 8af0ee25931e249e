// Lays out larger or partitioned clusters. Members go clockwise in two columns with their logs on the outside, with
// one on top if their number is odd. The two sides of a partition get a panel each, side by side or stacked. Columns
// are curved so that a link between their ends misses the middle member. Clients are in rows at the bottom of their
// member's panel.
#pragma once

#include <vector>

#include "gui/scene/stage/stage_layout.h"

namespace orrery::scene {

inline constexpr double kEdge = 24;       // margin at the sides
inline constexpr double kBesideGap = 11;  // between a member's halo and its log

StageLayout plan_columns(const StageCounts& counts, Size room, const StageSizes& sizes);

// The number of cells that fit a log of this width, between `least` and kMostCells.
std::size_t slots_in(double width, std::size_t least, const StageSizes& sizes);
// The height of a member's role label plus its log.
double height_beside(const StageSizes& sizes);

// Stacks a member's role label, its log and, if `room` is tall enough, its votes next to it, starting at x = left.
// `is_free_below` means that no link runs below it.
void seat_beside(ClientPlacement& seat, double left, Size room, const StageSizes& sizes,
                 bool is_free_below);
// Arranges equal cards in rows from the top left of `area`, ignoring its height.
std::vector<Rect> cards_in_rows(const Rect& area, Size size, std::size_t count);

}  // namespace orrery::scene
