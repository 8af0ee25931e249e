#include "gui/scene/changes/tree_marks.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/changes/change_marks.h"

namespace orrery::scene {
namespace {

constexpr std::size_t kTagRangeCharacters = 18;
constexpr int kEdgeSamples = 16;

class TreeMarker {
 public:
  TreeMarker(Canvas& canvas, const TreeEdit& edit, DrawnTree tree)
      : canvas_(canvas), edit_(edit), tree_(std::move(tree)) {}

  void draw() {
    if (edit_.removed.size() == 1 && !tree_.has_inset) draw_ghost(edit_.removed.front());
    const std::vector<TreeRotation> none;
    const std::vector<TreeRotation>& rotations = tree_.has_inset ? none : edit_.rotations;
    for (const TreeRotation& rotation : rotations) draw_rotation(rotation);
    for (const NodeEdit& node : edit_.nodes) {
      if (node.is_recolored) draw_recoloring(node);
    }
    for (const TreeRotation& rotation : rotations) {
      if (rotation.up == edit_.rotations.back().up && &rotation != &edit_.rotations.back())
        continue;
      tag(rotation.up, {"was below " + name_of(rotation.down), "moved up"});
    }
    canvas_.picture().end_part();
    // The colors explain an edit, and play no part in a lookup.
    const bool has_edit = !edit_.added.empty() || !edit_.nodes.empty();
    if (!tree_.nodes.empty() && has_edit && !tree_.has_inset) draw_legend();
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }

  std::string name_of(const Interval& range) const {
    return truncate_text(range_label(range, tree_.prefix), kTagRangeCharacters);
  }

  const Rect* box_of(const Interval& range) const {
    const auto found = tree_.nodes.find(range);
    return found == tree_.nodes.end() ? nullptr : &found->second;
  }

  bool covers_an_edge(const Rect& at) const {
    return std::ranges::any_of(tree_.edges, [&](const Line& edge) {
      for (int i = 0; i <= kEdgeSamples; ++i) {
        if (at.contains(edge.point_at(static_cast<double>(i) / kEdgeSamples))) return true;
      }
      return false;
    });
  }

  // A place that covers an edge is the last resort.
  std::optional<Rect> take_first_free(Size size, std::vector<Point> corners) {
    std::ranges::stable_partition(corners,
                                  [&](Point one) { return !covers_an_edge(Rect(one, size)); });
    for (const Point corner : corners) {
      const Rect at(corner, size);
      const auto covers = [&](const Rect& other) { return other.intersects(at); };
      if (!tree_.area.contains(at) || std::ranges::any_of(tree_.taken, covers)) continue;
      tree_.taken.push_back(at);
      return at;
    }
    return std::nullopt;
  }

  std::vector<Point> area_corners(Size size) const {
    const Rect inner =
        tree_.area.adjusted(px(6), px(4), -px(6) - size.width(), -px(4) - size.height());
    return {inner.top_left(), inner.top_right(), inner.bottom_left(), inner.bottom_right()};
  }

  void tag(const Interval& range, const std::vector<std::string>& labels) {
    const Rect* box = box_of(range);
    if (box == nullptr) return;
    for (const std::string& label : labels) {
      const Size size(tag_size(canvas_, label).width(), px(15));
      const double above = box->top() - size.height() - px(3.5);
      const double below = box->bottom() + px(3.5);
      const double level = box->centre().y() - size.height() / 2;
      const double right = box->right() - size.width();
      const auto at = take_first_free(size, {{box->right() + px(5), level},
                                             {box->left() - size.width() - px(7), level},
                                             {box->left(), above},
                                             {right, above},
                                             {box->left(), below},
                                             {right, below}});
      if (!at) continue;
      canvas_.picture().begin(
          {.name = text("tag {} {}", range_label(range), label), .quiet = true});
      return draw_tag(canvas_, *at, label, Color::Accent);
    }
  }

  // The arrow follows the node that went down, from the place that the other one has taken.
  void draw_rotation(const TreeRotation& rotation) {
    const Rect* down = box_of(rotation.down);
    const Rect* up = box_of(rotation.up);
    if (down != nullptr && up != nullptr && down->top() > up->bottom()) {
      const double side = rotation.is_left() ? -1 : 1;
      const Point from(up->centre().x() + side * (up->width() / 2 + px(6)), up->centre().y());
      const Point to(from.x() + side * px(26), down->top());
      if (tree_.area.contains(to)) {
        canvas_.picture().begin({.name = "rotation " + range_label(rotation.down), .quiet = true});
        draw_curved_arrow(canvas_, from, {to.x(), from.y()}, to);
        tree_.taken.push_back(Rect(from, to).normalized().adjusted(-px(4), 0, px(4), 0));
      }
    }
    tag(rotation.down, {text("rotated {}", rotation.direction())});
  }

  void draw_recoloring(const NodeEdit& node) {
    tag(node.range, node.is_red ? std::vector<std::string>{"black \u2192 red", "now red"}
                                : std::vector<std::string>{"red \u2192 black", "now black"});
  }

  void draw_ghost(const Interval& range) {
    const std::string label = name_of(range);
    const Size size(std::max(px(64), canvas_.text_width(label, Face::MonoStrong) + px(14)), px(32));
    std::vector<Point> corners = area_corners(size);
    if (const Rect* parent = edit_.parent_of_removed ? box_of(*edit_.parent_of_removed) : nullptr) {
      const bool was_left = range < *edit_.parent_of_removed;
      const double x =
          was_left ? parent->left() - size.width() / 2 : parent->right() - size.width() / 2;
      const double aside =
          was_left ? parent->left() - size.width() - px(10) : parent->right() + px(10);
      corners.insert(corners.begin(), {{x, parent->bottom() + px(14)}, {aside, parent->top()}});
    }
    const auto at = take_first_free(size, std::move(corners));
    if (!at) return;
    // It has the node's name, so that the node moves to where its ghost stands.
    canvas_.picture().begin({.name = "node " + range_label(range), .quiet = true});
    canvas_.outline(*at, Color::None, Color::Accent, 1, true);
    const Rect upper(at->left(), at->top() + px(2), at->width(), px(14));
    canvas_.write(upper, label, Color::Muted, Face::MonoStrong, Align::Centre);
    strike_last_text(canvas_);
    canvas_.write(upper.translated(0, px(14)), "removed", Color::Accent, Face::Small,
                  Align::Centre);
    canvas_.picture().item(
        {.area = *at, .name = text("Removed from the tree: {}", range_label(range))});
  }

  void draw_legend() {
    const Size size(
        px(52) + canvas_.text_width("red", Face::Small) + canvas_.text_width("black", Face::Small),
        px(14));
    std::optional<Rect> line = take_first_free(size, area_corners(size));
    if (!line) return;
    for (const bool is_red : {true, false}) {
      canvas_.legend_item(*line, is_red ? "red" : "black",
                          [&](const Rect& at) { draw_color_dot(canvas_, at.centre(), is_red); });
    }
  }

  Canvas& canvas_;
  const TreeEdit& edit_;
  DrawnTree tree_;
};

}  // namespace

const NodeEdit* node_edit_of(const TreeEdit& edit, const Interval& range) {
  const auto found = std::ranges::lower_bound(edit.nodes, range, std::less<>(), &NodeEdit::range);
  return found != edit.nodes.end() && found->range == range ? &*found : nullptr;
}

std::string describe_node_edit(const TreeEdit& edit, const Interval& range) {
  std::string out = std::ranges::binary_search(edit.added, range, std::less<>()) ? "; new" : "";
  for (const TreeRotation& rotation : edit.rotations) {
    if (rotation.down == range) out += text("; rotated {}", rotation.direction());
    if (rotation.up == range) out += "; was below " + range_label(rotation.down);
  }
  const NodeEdit* node = node_edit_of(edit, range);
  if (node == nullptr) return out;
  if (node->is_recolored) out += node->is_red ? "; was black" : "; was red";
  if (node->old_max != node->max) out += "; its max was " + range_end_label(node->old_max, {});
  return out;
}

void write_tree_box(Canvas& canvas, const Rect& at, const TreeNodeLook& look, Face face) {
  const bool is_dark = !look.is_red && !look.is_faded;
  const Color ink = is_dark ? Color::OnBlack : Color::Text;
  Rect line = at.adjusted(canvas.px(4), 0, -canvas.px(4), 0);
  if (at.height() >= canvas.px(kTallTreeBox) - 1e-6) {
    line = Rect(line.left(), at.top() + canvas.px(2), line.width(), at.height() / 2 - canvas.px(2));
    canvas.write(line, look.label, ink, face, Align::Centre);
    canvas.write(line.translated(0, line.height()), look.detail, is_dark ? ink : Color::Muted,
                 Face::Small, Align::Centre);
  } else {
    canvas.write(line, look.label, ink, face, Align::Centre);
  }
}

// The shapes are the same in every state, so that one state can animate into another.
void draw_tree_node(Canvas& canvas, const Rect& at, const TreeNodeLook& look) {
  const double faded = look.is_red ? 0.45 : 0.13;
  canvas.picture().add({.kind = Shape::Kind::Round,
                        .at = at,
                        .fill = look.is_red ? Color::RemovedTint : Color::Black,
                        .dashed = look.is_faded,
                        .radius = canvas.px(5),
                        .alpha = look.is_faded ? faded : 1});
  canvas.outline(at, Color::None, look.is_red ? Color::Bad : Color::Frame,
                 look.is_red && !look.is_faded ? canvas.px(1.3) : 1, look.is_faded);
  const double reach = canvas.px(2.2);
  canvas.picture().round(at.adjusted(-reach, -reach, reach, reach), Color::None,
                         look.ring > 0 ? Color::Accent : Color::None, canvas.px(look.ring),
                         canvas.px(7));
  write_tree_box(canvas, at, look, Face::MonoStrong);
}

void draw_color_dot(Canvas& canvas, Point centre, bool is_red) {
  canvas.picture().circle(centre, canvas.px(4.5), is_red ? Color::RemovedTint : Color::Black,
                          is_red ? Color::Bad : Color::Muted);
}

void draw_tree_marks(Canvas& canvas, const TreeEdit& edit, DrawnTree tree) {
  TreeMarker(canvas, edit, std::move(tree)).draw();
}

}  // namespace orrery::scene
