// Draws the last insertion or removal into the Interval tree view: tags on the nodes that rotated or changed color, an
// arrow for each rotation, and the ghost of a removed node. It also draws the legend, which competes for the same room.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/changes/tree_edit.h"

namespace orrery::scene {

// The part of a node's name that says what the edit did to it: "; rotated left, below [q, z); was black".
std::string describe_node_edit(const TreeEdit& edit, const Interval& range);
// Null unless the node's color or max has changed.
const NodeEdit* node_edit_of(const TreeEdit& edit, const Interval& range);

// In both themes a red dot is much lighter than a black one, so that hue is not the only sign.
void draw_color_dot(Canvas& canvas, Point centre, bool is_red);

struct DrawnTree {
  Rect area = {};
  std::map<Interval, Rect> nodes = {};  // those that have a box of their own
  std::vector<Rect> taken = {};         // all boxes and labels
  Bytes prefix = {};                    // that the labels leave out
};

void draw_tree_marks(Canvas& canvas, const TreeEdit& edit, DrawnTree tree);

}  // namespace orrery::scene
