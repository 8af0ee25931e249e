#include "gui/scene/changes/tree_nodes.h"

#include <algorithm>

namespace orrery::scene {

std::vector<TreeNode> flatten(const RangeTree& tree) {
  std::vector<TreeNode> nodes;
  nodes.reserve(tree.size());
  tree.draw([&](const RangeTree::Entry& entry, const RangeTree::Place& place) {
    nodes.push_back({.entry = &entry, .place = place});
  });
  link_nodes(nodes);
  return nodes;
}

std::size_t position_of_range(const std::vector<TreeNode>& nodes, const Interval& range) {
  const auto found = std::ranges::partition_point(
      nodes, [&](const TreeNode& one) { return one.entry->range < range; });
  return static_cast<std::size_t>(found - nodes.begin());
}

void link_nodes(std::vector<TreeNode>& nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    TreeNode& node = nodes[i];
    node.place.order = node.first = i;
    node.end = i + 1;
    node.children = {};
    node.place.depth = 0;
    for (auto above = node.place.parent; above; above = nodes[*above].place.parent)
      ++node.place.depth;
  }
  // A left child comes before its parent and a right child after it, so one pass each way suffices.
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const auto parent = nodes[i].place.parent;
    if (parent) nodes[*parent].children[i < *parent ? 0 : 1] = i;
    if (parent && i < *parent) nodes[*parent].first = nodes[i].first;
  }
  for (std::size_t i = nodes.size(); i > 0; --i) {
    const auto parent = nodes[i - 1].place.parent;
    if (parent && *parent < i - 1) nodes[*parent].end = nodes[i - 1].end;
  }
}

}  // namespace orrery::scene
