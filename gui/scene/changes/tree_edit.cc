#include "gui/scene/changes/tree_edit.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "narration/list_format.h"

namespace orrery::scene {
namespace {

using TreeNodes = std::vector<TreeNode>;

constexpr std::size_t kMoveRangeCharacters = 28;

// It goes below the one of its two neighbors in key order that has room for it.
void add_leaf(TreeNodes& nodes, const RangeTree::Entry& entry) {
  const std::size_t leaf = position_of_range(nodes, entry.range);
  TreeNode fresh{.entry = &entry,
                 .place = {.parent = {}, .red = true, .largest_end = entry.range.end}};
  if (leaf > 0 && !nodes[leaf - 1].children[1]) {
    fresh.place.parent = leaf - 1;
  } else if (leaf < nodes.size()) {
    fresh.place.parent = leaf + 1;
  }
  for (TreeNode& one : nodes) {
    if (one.place.parent >= leaf) ++*one.place.parent;
  }
  nodes.insert(nodes.begin() + static_cast<std::ptrdiff_t>(leaf), std::move(fresh));
}

// If it has two children, its successor takes its place.
void remove_node(TreeNodes& nodes, std::size_t node) {
  const auto adopt_children = [&](std::size_t from, std::optional<std::size_t> to) {
    for (TreeNode& one : nodes) {
      if (one.place.parent == from) one.place.parent = to;
    }
  };
  std::optional<std::size_t> heir = nodes[node].place.parent;
  if (nodes[node].children[0] && nodes[node].children[1]) {
    adopt_children(node + 1, nodes[node + 1].place.parent);
    nodes[node + 1].place.parent = std::exchange(heir, node + 1);
  }
  adopt_children(node, heir);
  nodes.erase(nodes.begin() + static_cast<std::ptrdiff_t>(node));
  for (TreeNode& one : nodes) {
    if (one.place.parent > node) --*one.place.parent;
  }
}

void rotate_nodes(TreeNodes& nodes, const TreeRotation& rotation) {
  const std::size_t down = position_of_range(nodes, rotation.down);
  const std::size_t up = position_of_range(nodes, rotation.up);
  if (const auto inner = nodes[up].children[rotation.is_left() ? 0 : 1])
    nodes[*inner].place.parent = down;
  nodes[up].place.parent = std::exchange(nodes[down].place.parent, up);
}

// `after` has the entry of a new node.
void apply_move(TreeNodes& nodes, const TreeEdit& move, const RangeTree& after) {
  for (const Interval& range : move.added)
    add_leaf(nodes, *std::ranges::find(after, range, &RangeTree::Entry::range));
  for (const Interval& range : move.removed) remove_node(nodes, position_of_range(nodes, range));
  for (const TreeRotation& rotation : move.rotations) rotate_nodes(nodes, rotation);
  if (move.added.size() + move.removed.size() + move.rotations.size() > 0) link_nodes(nodes);
  for (const NodeEdit& one : move.nodes) {
    RangeTree::Place& place = nodes[position_of_range(nodes, one.range)].place;
    place.red = one.is_red;
    place.largest_end = one.max;
  }
}

TreeEdit compare_nodes(const TreeNodes& was, const TreeNodes& is) {
  TreeEdit out;
  auto old = was.begin();
  for (const TreeNode& node : is) {
    const Interval& range = node.entry->range;
    // Most nodes are shared, and then their ranges need not be compared.
    const auto is_there = [&] {
      return old != was.end() && (old->entry == node.entry || old->entry->range == range);
    };
    for (; !is_there() && old != was.end() && old->entry->range < range; ++old)
      out.removed.push_back(old->entry->range);
    if (!is_there()) {
      out.added.push_back(range);
      continue;
    }
    const RangeTree::Place& then = (old++)->place;
    const RangeTree::Place& now = node.place;
    if (then.red != now.red || then.largest_end != now.largest_end)
      out.nodes.push_back({range, then.red != now.red, now.red, then.largest_end, now.largest_end});
  }
  for (; old != was.end(); ++old) out.removed.push_back(old->entry->range);
  return out;
}

// Turns the steps that the tree reports into moves. It applies each move to its own nodes, and finds the colors and max
// values that a step changed by comparing those nodes with the real ones.
class MoveRecorder {
 public:
  MoveRecorder(TreeNodes before, const RangeTree& after, Interval range)
      : nodes_(std::move(before)), after_(after), range_(std::move(range)) {
    if (!nodes_.empty())
      prefix_ = shared_prefix({nodes_.front().entry->range, nodes_.back().entry->range, range_});
  }

  template <class Node>
  void observe(RbStep step, const Node* node) {
    if (step == RbStep::Link) return link();
    if (step == RbStep::Unlink && has(range_)) unlink();
    if (node == nullptr) return;
    const std::size_t top = position_of_range(nodes_, node->entry.range);
    if (step == RbStep::Replace) return replace(top, state_of(*node));
    if (step == RbStep::Descend) descend(top);
    const bool rotates = step == RbStep::InnerChild || step == RbStep::OuterChild ||
                         step == RbStep::RedSibling || step == RbStep::NearNephew ||
                         step == RbStep::FarNephew;
    if (rotates) rotate(step, top);
    const bool reaches_children =
        rotates || step == RbStep::RedUncle || step == RbStep::BlackNephews;
    std::vector<NodeEdit> touched;
    for (const Node* one : std::array<const Node*, 3>{node->left.get(), node, node->right.get()}) {
      if (one == node || (one != nullptr && reaches_children)) touched.push_back(state_of(*one));
    }
    const auto is_outdated = [](const NodeEdit& one) { return one.old_max != one.max; };
    if (rotates && std::ranges::any_of(touched, is_outdated))
      moves_.back().sentence += " Max is fixed later.";
    recolor(step, top, touched);
    change_max(step, std::move(touched));
  }

  // Empty if the moves lead to another shape, because the member made several edits that cancel out.
  std::vector<TreeMove> moves_to(const TreeNodes& real) && {
    const auto shape = [](const TreeNode& one) {
      return std::pair(one.place.parent, one.place.red);
    };
    return std::ranges::equal(nodes_, real, {}, shape, shape) ? std::move(moves_)
                                                              : std::vector<TreeMove>();
  }

 private:
  const Interval& range_at(std::size_t node) const { return nodes_[node].entry->range; }
  bool is_red(std::optional<std::size_t> node) const { return node && nodes_[*node].place.red; }
  std::string name(std::size_t node) { return name(range_at(node)); }

  // The next sentence that is given to a move names the range.
  std::string name(const Interval& range) {
    named_.push_back(range);
    return truncate_text(range_label(range, prefix_), kMoveRangeCharacters);
  }

  bool has(const Interval& range) const {
    const std::size_t node = position_of_range(nodes_, range);
    return node < nodes_.size() && range_at(node) == range;
  }

  template <class Node>
  NodeEdit state_of(const Node& real) const {
    const RangeTree::Place& shown = nodes_[position_of_range(nodes_, real.entry.range)].place;
    return {real.entry.range, shown.red != real.red, real.red, shown.largest_end, real.max.blob()};
  }

  void add(std::string sentence, TreeEdit edit) {
    apply_move(nodes_, edit, after_);
    moves_.push_back({.sentence = std::move(sentence),
                      .edit = std::move(edit),
                      .named = std::exchange(named_, {})});
  }

  void descend(std::size_t node) {
    const bool is_left = range_ < range_at(node);
    const char* const verb =
        range_.begin == range_at(node).begin ? "starts with it but ends" : "starts";
    add(text("At {} the search goes {}, because {} {} {}.", name(node), is_left ? "left" : "right",
             name(range_), verb, is_left ? "earlier" : "later"),
        {});
    moves_.back().passed = range_at(node);
  }

  void link() {
    add("", {.added = {range_}});
    const auto parent = nodes_[position_of_range(nodes_, range_)].place.parent;
    const char* const why = is_red(parent) ? "but a red node may not have a red child"
                                           : "so that no path gains a black node";
    moves_.back().sentence =
        parent ? text("{} joins as a red leaf below the {} {}, {}.", name(range_),
                      is_red(parent) ? "red" : "black", name(*parent), why)
               : text("{} becomes the root, and is red like every new node.", name(range_));
    moves_.back().named = std::exchange(named_, {});
  }

  // What it costs to take a node that has at most one child from its place.
  const char* shortage_without(std::size_t node) const {
    const TreeNode& one = nodes_[node];
    const bool is_short = !one.place.red && one.end - one.first == 1 && one.place.parent;
    return is_short ? ", which leaves one path a black node short" : "";
  }

  TreeEdit removal() const {
    const auto parent = nodes_[position_of_range(nodes_, range_)].place.parent;
    return {.removed = {range_},
            .parent_of_removed = parent ? std::optional(range_at(*parent)) : std::nullopt};
  }

  void unlink() {
    const std::size_t node = position_of_range(nodes_, range_);
    const auto& [left, right] = nodes_[node].children;
    const auto child = left ? left : right;
    add(child
            ? text("{} had one child, so {} takes its place.", name(node), name(*child))
            : text("{} had no children, so it is unlinked{}.", name(node), shortage_without(node)),
        removal());
  }

  void replace(std::size_t successor, NodeEdit state) {
    TreeEdit edit = removal();
    edit.nodes = {std::move(state)};
    add(text("{} had two children, so the next range, {}, moves up and takes its place, color and "
             "max{}.",
             name(range_), name(successor), shortage_without(successor)),
        std::move(edit));
  }

  // It is in the past tense, because the picture shows the tree after the move.
  std::string rotation_reason(RbStep step, std::size_t down, std::size_t up) {
    if (step == RbStep::InnerChild) {
      return text("{} and its parent were both red, with no red uncle, and zigzagged below {}",
                  name(up), name(*nodes_[down].place.parent));
    }
    if (step == RbStep::OuterChild) {
      return text("{} and its parent were both red, with no red uncle, and formed a line below {}",
                  name(*nodes_[up].children[down < up ? 1 : 0]), name(down));
    }
    if (step == RbStep::NearNephew) {
      return text("The short path's sibling, {}, had a red child only on the inner side",
                  name(down));
    }
    return text("The {} side of {} was a black node short and {} {}", down < up ? "left" : "right",
                name(down), name(up),
                step == RbStep::RedSibling ? "was red" : "had a red outer child");
  }

  TreeFault fault_of(RbStep step, std::size_t down, std::size_t up) const {
    if (step == RbStep::OuterChild)
      return {range_at(down), range_at(*nodes_[up].children[down < up ? 1 : 0])};
    if (step != RbStep::InnerChild && step != RbStep::NearNephew)
      return {.top = range_at(down), .is_left_short = down < up};
    const std::size_t top = *nodes_[down].place.parent;
    if (step == RbStep::InnerChild) return {range_at(top), range_at(up)};
    return {.top = range_at(top), .is_left_short = top < down};
  }

  void rotate(RbStep step, std::size_t up) {
    const std::size_t down = *nodes_[up].place.parent;
    const TreeRotation rotation{range_at(down), range_at(up)};
    TreeFault fault = fault_of(step, down, up);
    std::string aim = text("lifts {} above it", name(up));
    if (step == RbStep::InnerChild) aim = "first puts them in a line";
    if (step == RbStep::RedSibling) aim = "gives that side a black sibling";
    if (step == RbStep::FarNephew) aim = "adds a node to that side";
    add(text("{}, so a {} rotation at {} {}.", rotation_reason(step, down, up),
             rotation.direction(), name(down), aim),
        {.rotations = {rotation}});
    moves_.back().fault = std::move(fault);
  }

  std::string recoloring_reason(RbStep step, std::size_t top) {
    if (step == RbStep::RedRoot) return "because the root is always black";
    if (step == RbStep::Unlink) return "to make up for the black node that was above it";
    if (step == RbStep::OuterChild)
      return "so that no red node has a red child, and all paths have equally many black nodes";
    if (step == RbStep::FarNephew) return "so that all paths have equally many black nodes again";
    if (step == RbStep::RedUncle) {
      const auto& [left, right] = nodes_[top].children;
      const auto& [outer, inner] = nodes_[*left].children;
      return text("because {} was red with a red child, and its sibling was red too",
                  name(is_red(outer) || is_red(inner) ? *left : *right));
    }
    if (step != RbStep::BlackNephews) return "so that the rotation costs no path a black node";
    return text(
        "because one side of {} was a black node short and the other had no red node to lend{}",
        name(top), is_red(top) || !nodes_[top].place.parent ? "" : "; now both are short");
  }

  void recolor(RbStep step, std::size_t top, std::vector<NodeEdit> touched) {
    std::erase_if(touched, [](const NodeEdit& one) { return !one.is_recolored; });
    std::vector<std::string> clauses;
    for (const bool to_red : {false, true}) {
      std::vector<std::string> names;
      for (const NodeEdit& one : touched) {
        if (one.is_red == to_red) names.push_back(name(one.range));
      }
      if (names.empty()) continue;
      clauses.push_back(text("{} turn{} {}", narration::format_list(names),
                             names.size() == 1 ? "s" : "", to_red ? "red" : "black"));
    }
    if (clauses.empty()) return;
    for (NodeEdit& one : touched) one.max = one.old_max;
    add(text("{}, {}.", joined(clauses, " and "), recoloring_reason(step, top)),
        {.nodes = std::move(touched)});
  }

  void change_max(RbStep step, std::vector<NodeEdit> touched) {
    std::erase_if(touched, [](const NodeEdit& one) { return one.old_max == one.max; });
    if (touched.empty()) return;
    const auto end = [&](const Blob& key) {
      return truncate_text(range_end_label(key, prefix_), kMoveRangeCharacters);
    };
    std::vector<std::string> clauses;
    for (NodeEdit& one : touched) {
      one.is_recolored = false;
      clauses.push_back(text("of {} {} from {} to {}", name(one.range),
                             end_less_or_equal(one.old_max, one.max) ? "rises" : "falls",
                             end(one.old_max), end(one.max)));
    }
    std::string why = "max is the largest end in a subtree, and the rotation changed the subtrees";
    if (step == RbStep::Descend) why = text("{} will be in its subtree", name(range_));
    if (step == RbStep::LowerMax) why = "the range with that end has left its subtree";
    add(text("The max {}, because {}.", joined(clauses, " and that "), why),
        {.nodes = std::move(touched)});
  }

  TreeNodes nodes_;
  const RangeTree& after_;
  Interval range_;
  Bytes prefix_;
  std::vector<TreeMove> moves_;
  std::vector<Interval> named_;  // by the sentence that is being written
};

}  // namespace

ReplayedEdit replay_edit(const RangeTree& before, const RangeTree& after) {
  TreeNodes was = flatten(before);
  const TreeNodes is = flatten(after);
  ReplayedEdit out{.whole = compare_nodes(was, is)};
  TreeEdit& whole = out.whole;
  if (whole.added.size() + whole.removed.size() != 1) return out;
  const Interval& range = whole.added.empty() ? whole.removed.front() : whole.added.front();
  MoveRecorder recorder(std::move(was), after, range);
  const auto observe = [&](RbStep step, const auto* node) { recorder.observe(step, node); };
  RangeTree copy = before;
  if (!copy.erase(range, observe)) copy.put(range, {}, observe);
  out.moves = std::move(recorder).moves_to(is);
  for (const TreeMove& move : out.moves) {
    std::ranges::copy(move.edit.rotations, std::back_inserter(whole.rotations));
    if (!move.edit.removed.empty()) whole.parent_of_removed = move.edit.parent_of_removed;
  }
  return out;
}

std::vector<TreeNode> nodes_after_moves(const RangeTree& before, const RangeTree& after,
                                        const std::vector<TreeMove>& moves, std::size_t count) {
  TreeNodes out = flatten(before);
  for (std::size_t i = 0; i < count; ++i) apply_move(out, moves[i].edit, after);
  return out;
}

}  // namespace orrery::scene
