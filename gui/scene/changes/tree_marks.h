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

struct TreeNodeLook {
  std::string label;
  std::string detail;  // in a second line, if the box is tall enough
  bool is_red = false;
  bool is_faded = false;
  double ring = 0;  // the width of a blue ring around it, at a text size of 100 %
};

// The heights of a node's box with one line and with two, at a text size of 100 %.
inline constexpr double kLowTreeBox = 18;
inline constexpr double kTallTreeBox = 32;

void draw_tree_node(Canvas& canvas, const Rect& at, const TreeNodeLook& look);
// The one or two lines of a node or a fold.
void write_tree_box(Canvas& canvas, const Rect& at, const TreeNodeLook& look, Face face);

// In both themes a red dot is much lighter than a black one, so that hue is not the only sign.
void draw_color_dot(Canvas& canvas, Point centre, bool is_red);

struct DrawnTree {
  Rect area = {};
  std::map<Interval, Rect> nodes = {};  // those that have a box of their own
  std::vector<Rect> taken = {};         // all boxes and labels
  std::vector<Line> edges = {};
  Bytes prefix = {};       // that the labels leave out
  bool has_inset = false;  // which shows the rotations and what was removed
};

void draw_tree_marks(Canvas& canvas, const TreeEdit& edit, DrawnTree tree);

}  // namespace orrery::scene
