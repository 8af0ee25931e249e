// TreeEdit says what an insertion or a removal did to an interval tree, and TreeMove is one move of it. A member keeps
// no record of its rebalancing, so the tree's own code repeats the edit on a copy and reports each step (RbStep).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/scene/changes/tree_nodes.h"

namespace orrery::scene {

// `up` was a child of `down`, and became its parent.
struct TreeRotation {
  Interval down;
  Interval up;

  const char* direction() const { return is_left() ? "left" : "right"; }
  bool is_left() const { return down < up; }
};

// A node of both trees whose color or max differs.
struct NodeEdit {
  Interval range;
  bool is_recolored = false;
  bool is_red = false;
  Blob old_max = {};
  Blob max = {};
};

struct TreeEdit {
  std::vector<Interval> added = {};
  std::vector<Interval> removed = {};
  std::vector<NodeEdit> nodes = {};  // in key order
  // These two are known only if exactly one range was added or removed.
  std::vector<TreeRotation> rotations = {};  // in the order in which they were made
  std::optional<Interval> parent_of_removed = {};
};

// What is wrong below a node, so that the tree has to rotate.
struct TreeFault {
  Interval top;
  std::optional<Interval> red_child =
      {};  // of a red child of `top`; unset if a side is a black node short
  bool is_left_short = false;
};

struct TreeMove {
  std::string sentence;  // what happens, and why
  TreeEdit edit = {};
  std::optional<Interval> passed = {};  // by the descent, which changes nothing
  std::vector<Interval> named = {};     // by the sentence
  std::optional<TreeFault> fault = {};  // of a rotation
};

struct ReplayedEdit {
  TreeEdit whole = {};
  std::vector<TreeMove> moves = {};  // empty unless exactly one range was added or removed
};

ReplayedEdit replay_edit(const RangeTree& before, const RangeTree& after);

// The nodes after so many moves. They point into both trees.
std::vector<TreeNode> nodes_after_moves(const RangeTree& before, const RangeTree& after,
                                        const std::vector<TreeMove>& moves, std::size_t count);

}  // namespace orrery::scene
