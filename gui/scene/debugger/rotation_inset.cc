#include "gui/scene/debugger/rotation_inset.h"

#include <algorithm>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/tree_marks.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kNarrowestInsetBox = 62;
constexpr double kWidestInsetBox = 110;
constexpr double kInsetLevel = 46;
constexpr double kReasonLine = 15;
constexpr double kInsetShift = 0.56;  // of a child from its parent, in boxes

}  // namespace

std::optional<RotationInset> RotationInset::of(const RangeTree& before, const RangeTree& after,
                                               const std::vector<TreeMove>& moves) {
  const auto first =
      std::ranges::find_if(moves, [](const TreeMove& one) { return one.fault.has_value(); });
  if (first == moves.end()) return std::nullopt;
  RotationInset out;
  out.nodes_ =
      nodes_after_moves(before, after, moves, static_cast<std::size_t>(first - moves.begin()));
  out.fault_ = *first->fault;
  out.choose_places();
  for (const TreeMove& move : moves) {
    if (!move.edit.removed.empty()) out.removed_ = move.edit.removed.front();
  }
  if (!out.removed_) return out;
  const std::vector<TreeNode> old = flatten(before);
  const TreeNode& gone = old[position_of_range(old, *out.removed_)];
  out.was_below_top_ = gone.end - gone.first == 1 && gone.place.parent &&
                       old[*gone.place.parent].entry->range == out.fault_.top;
  return out;
}

// The top node and its children, and below them the red child, or else the children of the side that can lend a node.
void RotationInset::choose_places() {
  const std::size_t top = position_of_range(nodes_, fault_.top);
  places_.push_back({top});
  for (const std::size_t side : {0U, 1U}) {
    const std::optional<std::size_t> child = nodes_[top].children.at(side);
    const bool is_short = !fault_.red_child && fault_.is_left_short == (side == 0);
    if (!child && !is_short && !fault_.red_child) continue;
    const std::size_t place = places_.size();
    const double x = side == 0 ? -kInsetShift : kInsetShift;
    places_.push_back({child, 0, x, 1, is_short});
    if (is_short || !child) continue;
    for (const std::size_t below : {0U, 1U}) {
      const std::optional<std::size_t> node = nodes_[*child].children.at(below);
      if (!node || (fault_.red_child && nodes_[*node].entry->range != *fault_.red_child)) continue;
      places_.push_back({node, place, x + (below == 0 ? -kInsetShift : kInsetShift), 2,
                         fault_.red_child.has_value()});
    }
  }
}

std::vector<Interval> RotationInset::ranges() const {
  std::vector<Interval> out;
  for (const Place& place : places_) {
    if (place.node) out.push_back(nodes_[*place.node].entry->range);
  }
  return out;
}

std::optional<bool> RotationInset::is_red(const Interval& range) const {
  for (const Place& place : places_) {
    if (place.node && nodes_[*place.node].entry->range == range)
      return nodes_[*place.node].place.red;
  }
  return std::nullopt;
}

// The missing uncle, or the side that has lost its node.
void RotationInset::draw_gap(Canvas& canvas, const Rect& at, BytesView prefix) const {
  const Color color = fault_.red_child ? Color::Muted : Color::Bad;
  canvas.outline(at, Color::None, color, 1, true);
  if (!was_below_top_) {
    canvas.write(at, fault_.red_child ? "no uncle" : "empty", color, Face::Small, Align::Centre);
    return;
  }
  const Rect upper(at.left(), at.top() + canvas.px(2), at.width(), canvas.px(14));
  const LabelSpace space{canvas.measurer(), Face::MonoStrong, at.width() - canvas.px(10)};
  canvas.write(upper, elide_middle(range_label(*removed_, prefix), space), Color::Muted,
               Face::MonoStrong, Align::Centre);
  strike_last_text(canvas);
  canvas.write(upper.translated(0, upper.height()), "removed", color, Face::Small, Align::Centre);
}

double RotationInset::box_width(const Canvas& canvas) const {
  const Bytes prefix = shared_prefix(ranges());
  double out = canvas.px(kNarrowestInsetBox);
  for (const Interval& range : ranges()) {
    out = std::max(out,
                   canvas.text_width(range_label(range, prefix), Face::MonoStrong) + canvas.px(14));
  }
  return std::min(out, canvas.px(kWidestInsetBox));
}

std::pair<double, double> RotationInset::reach() const {
  const auto [left, right] = std::ranges::minmax(places_, {}, &Place::x);
  return {left.x - 0.5, right.x + 0.5};
}

std::vector<std::string> RotationInset::reason() const {
  if (fault_.red_child) return {"red below red,", "and no red uncle"};
  return {text("the {} side is", fault_.is_left_short ? "left" : "right"), "one black node short"};
}

Size RotationInset::natural_size(const Canvas& canvas) const {
  const auto [left, right] = reach();
  return {std::max((right - left) * box_width(canvas),
                   canvas.text_width(reason().back(), Face::DenseStrong)) +
              canvas.px(34),
          canvas.px(2 * kInsetLevel + kTallTreeBox + 2 * kReasonLine + 12)};
}

void RotationInset::draw(Canvas& canvas, const Rect& area, BytesView prefix) const {
  const auto [left, right] = reach();
  const double wide = box_width(canvas);
  const double middle = area.centre().x() - canvas.px(8);
  const double spare = area.height() - natural_size(canvas).height();
  const double pitch = canvas.px(kInsetLevel) + std::min(spare / 3, canvas.px(14));
  const double top = area.top() + canvas.px(4) + (spare - 2 * (pitch - canvas.px(kInsetLevel))) / 2;
  const auto box_of = [&](const Place& place) {
    return Rect(middle + (place.x - (left + right) / 2 - 0.5) * wide, top + pitch * place.level,
                wide, canvas.px(kTallTreeBox));
  };
  Picture& picture = canvas.picture();
  picture.begin({.name = "before the rotation", .quiet = true});
  // The same ground lies behind these nodes in the whole tree.
  Rect ground;
  for (const Place& place : places_) ground = ground.united(box_of(place));
  const double pad = canvas.px(4);
  if (!is_whole_tree()) picture.round(ground.adjusted(-pad, -pad, pad, pad), Color::Faint);
  for (const Place& place : places_) {
    if (!place.parent) continue;
    const Rect above = box_of(places_[*place.parent]);
    picture.line(
        {above.centre().x(), above.bottom()}, {box_of(place).centre().x(), box_of(place).top()},
        place.is_at_fault ? Color::Bad : Color::Wire, canvas.px(place.is_at_fault ? 3 : 1.4));
  }
  const LabelSpace space{canvas.measurer(), Face::MonoStrong, wide - canvas.px(10)};
  for (const Place& place : places_) {
    if (!place.node) {
      draw_gap(canvas, box_of(place), prefix);
      continue;
    }
    const TreeNode& node = nodes_[*place.node];
    draw_tree_node(canvas, box_of(place),
                   {elide_middle(range_label(node.entry->range, prefix), space),
                    node.place.red ? "red" : "black", node.place.red});
  }
  Rect line(area.left(), top + 2 * pitch + canvas.px(kTallTreeBox + 5),
            area.width() - canvas.px(16), canvas.px(kReasonLine));
  for (const std::string& words : reason()) {
    canvas.write(line, words, Color::Bad, Face::DenseStrong, Align::Centre);
    line.translate(0, line.height());
  }
  canvas.arrow({area.right() - canvas.px(16), top + canvas.px(kTallTreeBox / 2)},
               {area.right() + canvas.px(2), top + canvas.px(kTallTreeBox / 2)});
  picture.item(
      {.area = area,
       .name = text("Before the rotation, below {}: {}{}", range_label(fault_.top),
                    joined(reason(), " "),
                    removed_ ? ". Removed from the tree: " + range_label(*removed_) : "")});
}

}  // namespace orrery::scene
