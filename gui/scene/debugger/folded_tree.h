// Lays out an interval tree of any size in a given number of levels and a given width. The nodes that
// matter most are shown, each subtree beside them becomes one box with a count, and the nodes between
// two shown ones become a count on their edge, so every node is accounted for exactly once.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "gui/scene/changes/tree_nodes.h"

namespace orrery::scene {

struct TreeBox {
  std::size_t node = 0;
  bool is_fold = false;  // it stands for the node's whole subtree
  // The top of the path that leads here. If it is not `node`, the nodes between them are hidden.
  std::size_t path_top = 0;
  std::optional<std::size_t> parent = {};  // a box
  std::size_t level = 0;
  double x = 0;  // of its center, from the left edge of the layout
};

struct FoldedTree {
  std::vector<TreeBox> boxes = {};  // the root first
  std::size_t levels = 0;
  double width = 0;
};

struct TreeSpace {
  double box_width = 0;  // including the gap to the next box
  double width = 0;
  std::size_t levels = 0;
};

// Shows as many of `required_nodes` as fit, preferring earlier ones. The first is always shown, if necessary
// without the subtrees below it. requires: `required_nodes` is not empty and lies in the subtree of `root`
FoldedTree fold_tree(const std::vector<TreeNode>& nodes, std::size_t root,
                     const std::vector<std::size_t>& required_nodes, const TreeSpace& space);

}  // namespace orrery::scene
