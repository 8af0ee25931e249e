#include "gui/scene/debugger/folded_tree.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace orrery::scene {
namespace {

constexpr int kFailedAttempts =
    24;  // after so many nodes did not fit, the room is taken to be full

// How far each level of a subtree reaches to the left and right of its root's center.
using Contour = std::vector<std::pair<double, double>>;

// A simplified Reingold-Tilford layout: sibling subtrees stand as close as their contours allow.
class TreeFolder {
 public:
  TreeFolder(const std::vector<TreeNode>& nodes, const std::set<std::size_t>& shown,
             double box_width)
      : nodes_(nodes), shown_(shown), box_width_(box_width) {}

  FoldedTree lay_out(std::size_t root) {
    const Contour contour = place(root, std::nullopt, 0);
    double left = 0;
    double right = 0;
    for (const auto& [from, to] : contour) {
      left = std::min(left, from);
      right = std::max(right, to);
    }
    for (TreeBox& box : boxes_) box.x += box.parent ? boxes_[*box.parent].x : -left;
    return {.boxes = std::move(boxes_), .levels = contour.size(), .width = right - left};
  }

 private:
  bool has_shown(const std::optional<std::size_t>& node) const {
    if (!node) return false;
    const auto found = shown_.lower_bound(nodes_[*node].first);
    return found != shown_.end() && *found < nodes_[*node].end;
  }

  // Descends past nodes that are neither wanted nor a fork between wanted ones. Hiding a single leaf or
  // node would save no room that its count does not take again, but it saves a level.
  std::size_t end_of_path(std::size_t node) const {
    while (!shown_.contains(node)) {
      const auto& [left, right] = nodes_[node].children;
      if (has_shown(left) == has_shown(right)) break;
      node = has_shown(left) ? *left : *right;
    }
    return node;
  }

  // Leaves each box's x relative to its parent's.
  Contour place(std::size_t top, std::optional<std::size_t> parent, std::size_t level) {
    const std::size_t own = boxes_.size();
    const std::size_t node = end_of_path(top);
    const bool is_leaf = nodes_[node].end - nodes_[node].first == 1;
    const bool is_fold = !has_shown(top) && !is_leaf;
    boxes_.push_back(
        {.node = node, .is_fold = is_fold, .path_top = top, .parent = parent, .level = level});
    std::array<Contour, 2> below;
    std::array<std::size_t, 2> child_boxes{};
    for (std::size_t side = 0; side < 2 && !is_fold; ++side) {
      child_boxes[side] = boxes_.size();
      if (const auto child = nodes_[node].children[side])
        below[side] = place(*child, own, level + 1);
    }
    double half = box_width_ / 3;
    for (std::size_t i = 0; i < std::min(below[0].size(), below[1].size()); ++i) {
      half = std::max(half, (below[0][i].second - below[1][i].first) / 2);
    }
    Contour out{{-box_width_ / 2, box_width_ / 2}};
    for (std::size_t side = 0; side < 2; ++side) {
      const double shift = side == 0 ? -half : half;
      if (!below[side].empty()) boxes_[child_boxes[side]].x = shift;
      for (std::size_t i = 0; i < below[side].size(); ++i) {
        if (out.size() == i + 1) out.emplace_back(below[side][i].first + shift, 0);
        out[i + 1].second = below[side][i].second + shift;
      }
    }
    return out;
  }

  const std::vector<TreeNode>& nodes_;
  const std::set<std::size_t>& shown_;
  double box_width_;
  std::vector<TreeBox> boxes_;
};

}  // namespace

FoldedTree fold_tree(const std::vector<TreeNode>& nodes, std::size_t root,
                     const std::vector<std::size_t>& required_nodes, const TreeSpace& space) {
  const auto fits = [&](const FoldedTree& tree) {
    return tree.levels <= space.levels && tree.width <= space.width;
  };
  std::set<std::size_t> shown{required_nodes.front()};
  FoldedTree best = TreeFolder(nodes, shown, space.box_width).lay_out(root);
  if (!fits(best)) {
    return {.boxes = {{.node = required_nodes.front(), .path_top = root, .x = space.box_width / 2}},
            .levels = 1,
            .width = space.box_width};
  }
  int failures = 0;
  for (const std::size_t node : required_nodes) {
    if (!shown.insert(node).second) continue;
    FoldedTree attempt = TreeFolder(nodes, shown, space.box_width).lay_out(root);
    if (fits(attempt)) {
      best = std::move(attempt);
      continue;
    }
    shown.erase(node);
    if (++failures == kFailedAttempts) break;
  }
  return best;
}

}  // namespace orrery::scene
