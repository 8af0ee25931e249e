#include "explain/narration/tree_edit.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <set>

namespace orrery::narration {
namespace {

constexpr std::size_t kNoParent = std::numeric_limits<std::size_t>::max();

// The nodes of a tree in key order. A node is named by its position in that order.
struct TreeShape {
  std::vector<const Interval*> ranges;
  std::vector<std::size_t> parents;
  std::vector<bool> reds;
  std::vector<Blob> maxes;
};

TreeShape shape_of(const WatchTree& tree) {
  TreeShape out;
  tree.draw([&](const WatchTree::Entry& entry, const WatchTree::Place& place) {
    out.ranges.push_back(&entry.range);
    out.parents.push_back(place.parent.value_or(kNoParent));
    out.reds.push_back(place.red);
    out.maxes.push_back(place.largest_end);
  });
  return out;
}

std::size_t position_in(const TreeShape& shape, const Interval& range) {
  const auto found =
      std::ranges::partition_point(shape.ranges, [&](const Interval* one) { return *one < range; });
  return static_cast<std::size_t>(found - shape.ranges.begin());
}

std::size_t depth_in(const std::vector<std::size_t>& parents, std::size_t node) {
  std::size_t out = 0;
  for (; parents[node] != kNoParent; node = parents[node]) ++out;
  return out;
}

bool is_above(const std::vector<std::size_t>& parents, std::size_t upper, std::size_t node) {
  while (node != kNoParent && node != upper) node = parents[node];
  return node == upper;
}

// Inserts a leaf without rebalancing. It goes below the deeper of its two neighbors in key order.
std::vector<std::size_t> with_leaf(std::vector<std::size_t> parents, std::size_t leaf) {
  for (std::size_t& parent : parents) parent += parent != kNoParent && parent >= leaf ? 1U : 0U;
  parents.insert(parents.begin() + static_cast<std::ptrdiff_t>(leaf), kNoParent);
  const bool has_next = leaf + 1 < parents.size();
  if (leaf > 0 && (!has_next || depth_in(parents, leaf - 1) > depth_in(parents, leaf + 1))) {
    parents[leaf] = leaf - 1;
  } else if (has_next) {
    parents[leaf] = leaf + 1;
  }
  return parents;
}

// Removes a node without rebalancing. If it has two children, its successor takes its place.
std::vector<std::size_t> without_node(std::vector<std::size_t> parents, std::size_t node) {
  std::size_t heir = parents[node];
  if (std::ranges::count(parents, node) == 2) {
    heir = node + 1;
    const std::size_t above_heir = parents[heir];
    std::ranges::replace(parents, heir, above_heir);
    parents[heir] = parents[node];
  }
  std::ranges::replace(parents, node, heir);
  parents.erase(parents.begin() + static_cast<std::ptrdiff_t>(node));
  for (std::size_t& parent : parents) parent -= parent != kNoParent && parent > node ? 1U : 0U;
  return parents;
}

// A rotation swaps which of its two nodes is above the other, and does so for no other pair.
std::vector<Rotation> rotations_to(const TreeShape& after,
                                   const std::vector<std::size_t>& parents) {
  // A node that went up may end below the parent that it had, but then it has a new child.
  std::set<std::size_t> touched;
  for (std::size_t node = 0; node < parents.size(); ++node) {
    if (parents[node] != after.parents[node]) touched.insert({node, after.parents[node]});
  }
  touched.erase(kNoParent);
  std::vector<std::size_t> moved(touched.begin(), touched.end());
  std::ranges::sort(moved, {}, [&](std::size_t node) { return depth_in(parents, node); });
  std::vector<Rotation> out;
  for (const std::size_t node : moved) {
    for (std::size_t above = parents[node]; above != kNoParent; above = parents[above]) {
      if (is_above(after.parents, node, above))
        out.push_back({.down = *after.ranges[above], .up = *after.ranges[node]});
    }
  }
  return out;
}

void compare_nodes(const TreeShape& was, const TreeShape& is, TreeEdit& out) {
  std::size_t old = 0;
  for (std::size_t node = 0; node < is.ranges.size(); ++node) {
    const Interval& range = *is.ranges[node];
    // Most nodes are shared, and then their ranges need not be compared.
    const auto is_there = [&] {
      return old < was.ranges.size() && (was.ranges[old] == &range || *was.ranges[old] == range);
    };
    while (!is_there() && old < was.ranges.size() && *was.ranges[old] < range)
      out.removed.push_back(*was.ranges[old++]);
    if (!is_there()) {
      out.added.push_back(range);
      continue;
    }
    const bool is_recolored = was.reds[old] != is.reds[node];
    if (is_recolored || was.maxes[old] != is.maxes[node])
      out.nodes.push_back({range, is_recolored, is.reds[node], was.maxes[old], is.maxes[node]});
    ++old;
  }
  for (; old < was.ranges.size(); ++old) out.removed.push_back(*was.ranges[old]);
}

}  // namespace

TreeEdit edit_between(const WatchTree& before, const WatchTree& after) {
  const TreeShape was = shape_of(before);
  const TreeShape is = shape_of(after);
  TreeEdit out;
  compare_nodes(was, is, out);
  if (out.added.size() + out.removed.size() != 1) return out;
  if (out.removed.empty()) {
    out.rotations = rotations_to(is, with_leaf(was.parents, position_in(is, out.added.front())));
    return out;
  }
  const std::size_t node = position_in(was, out.removed.front());
  if (was.parents[node] != kNoParent) out.parent_of_removed = *was.ranges[was.parents[node]];
  out.rotations = rotations_to(is, without_node(was.parents, node));
  return out;
}

}  // namespace orrery::narration
