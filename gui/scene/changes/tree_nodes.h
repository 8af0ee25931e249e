// Lists an interval tree's nodes with their links, so that they can be laid out, compared and moved.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

#include "narration/state_change.h"

namespace orrery::scene {

using RangeTree = narration::WatchTree;

// Nodes are named by their position in key order, so a subtree is a contiguous run of positions.
struct TreeNode {
  const RangeTree::Entry* entry = nullptr;
  RangeTree::Place place;
  std::array<std::optional<std::size_t>, 2> children = {};
  std::size_t first = 0;  // the subtree is [first, end)
  std::size_t end = 0;
};

std::vector<TreeNode> flatten(const RangeTree& tree);
// Derives the rest of each node's place in the tree from the nodes' parents.
void link_nodes(std::vector<TreeNode>& nodes);
// The position that the range has, or would have.
std::size_t position_of_range(const std::vector<TreeNode>& nodes, const Interval& range);

}  // namespace orrery::scene
