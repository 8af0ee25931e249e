// Draws the part of an interval tree that had to rotate, as it was just before, and says what was wrong with it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/changes/tree_edit.h"

namespace orrery::scene {

class RotationInset {
 public:
  // Nothing if none of the moves is a rotation. It points into both trees.
  static std::optional<RotationInset> of(const RangeTree& before, const RangeTree& after,
                                         const std::vector<TreeMove>& moves);

  Size natural_size(const Canvas& canvas) const;
  // `prefix` is what the labels leave out.
  void draw(Canvas& canvas, const Rect& area, BytesView prefix) const;
  std::vector<Interval> ranges() const;
  bool is_whole_tree() const { return ranges().size() == nodes_.size(); }
  // Nothing if the node is not drawn.
  std::optional<bool> is_red(const Interval& range) const;

 private:
  struct Place {
    std::optional<std::size_t> node;         // unset for the empty side of a node
    std::optional<std::size_t> parent = {};  // a place
    double x = 0;                            // in boxes, from the top node
    int level = 0;
    bool is_at_fault = false;  // the edge above it
  };

  void choose_places();
  void draw_gap(Canvas& canvas, const Rect& at, BytesView prefix) const;
  double box_width(const Canvas& canvas) const;
  std::pair<double, double> reach() const;
  std::vector<std::string> reason() const;

  std::vector<TreeNode> nodes_;
  TreeFault fault_;
  std::optional<Interval> removed_;
  bool was_below_top_ = false;  // the removed range, as a leaf
  std::vector<Place> places_;
};

}  // namespace orrery::scene
