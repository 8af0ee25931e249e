// The interval tree of the synced watchers' ranges, with the path of the last event through it.
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/describe.h"
#include "gui/scene/views/views.h"

namespace orrery::scene {
namespace {

using Tree = IntervalTree<watch::NameSet>;

std::string end_words(const Blob& end) {
  return end.view().empty() ? "(no end)" : bytes_words(end, 10);
}

// The key of the newest row of the store: whose events were looked up last.
std::optional<Blob> last_key(const mvcc::Store& store, const backend::Backend& backend) {
  const auto events =
      store.events_in(backend, store.current_revision(), store.current_revision() + 1);
  if (!events || events->empty()) return std::nullopt;
  return events->back().kv.key;
}

// More ranges than this are drawn folded: what the last event's search looked at, and how much hangs beside it.
constexpr std::size_t kMostUnfolded = 40;
constexpr std::size_t kDepthWithoutSearch = 3;

struct Node {
  const Tree::Entry* entry = nullptr;
  Tree::Place place;
  std::size_t below = 1;  // ranges of its subtree, its own among them
  bool shown = false;     // as a box of its own
  bool folded = false;    // as the root of a subtree that is not shown
  std::array<std::optional<std::size_t>, 2> children = {};
  double x = 0;  // of its middle; while the tree is laid out, from its parent's
};

// How far each level of a subtree reaches to the left and to the right of its root's middle.
using Reach = std::vector<std::pair<double, double>>;

// The reach of a root whose children stand `half` to its left and right.
Reach side_by_side(const Reach& left, const Reach& right, double half,
                   std::pair<double, double> root) {
  Reach out{root};
  out.resize(1 + std::max(left.size(), right.size()));
  for (std::size_t level = 0; level + 1 < out.size(); ++level) {
    const bool on_left = level < left.size();
    const bool on_right = level < right.size();
    const double least = on_left ? left[level].first - half : right[level].first + half;
    const double most = on_right ? right[level].second + half : left[level].second - half;
    out[level + 1] = {least, most};
  }
  return out;
}

std::vector<Node> nodes_of(const Tree& tree) {
  std::vector<Node> nodes;
  nodes.reserve(tree.size());
  std::vector<std::vector<std::size_t>> levels;
  tree.draw([&](const Tree::Entry& entry, const Tree::Place& place) {
    nodes.push_back({.entry = &entry, .place = place});
    if (levels.size() <= place.depth) levels.resize(place.depth + 1);
    levels[place.depth].push_back(place.order);
  });
  for (const auto& level : std::ranges::reverse_view(levels)) {
    for (const std::size_t order : level) {
      const auto parent = nodes[order].place.parent;
      if (!parent) continue;
      nodes[*parent].below += nodes[order].below;
      nodes[*parent].children[order < *parent ? 0 : 1] = order;
    }
  }
  return nodes;
}

class TreePainter {
 public:
  explicit TreePainter(const Scene& scene) : scene_(scene) {
    const Metrics& m = scene.metrics;
    head_ = m.line * 2 + 6;
    box_ = Size(m.ch * 17, m.line + m.small + 4);
    level_ = box_.height() + m.line;
    run_ = scene.running(scene.member);
    if (run_ == nullptr) return;
    tree_ = &run_->watches.synced().ranges().tree();
    if (const auto* run = scene.running_before(scene.member)) {
      before_ = &run->watches.synced().ranges().tree();
    }
    if (const auto key = last_key(run_->store, run_->backend)) {
      key_ = *key;
      for (const Tree::Look& look : tree_->looks_of_stab(key_.view())) looks_[look.order] = look;
    }
    nodes_ = nodes_of(*tree_);
    choose();
    place();
  }

  Picture draw() {
    if (tree_ != nullptr && !tree_->empty()) draw_nodes();
    draw_head();
    return std::move(picture_);
  }

 private:
  bool folds() const { return nodes_.size() > kMostUnfolded; }

  // What is shown and, below it, what is folded.
  void choose() {
    std::size_t room = kMostUnfolded;
    std::vector<std::size_t> by_depth(nodes_.size());
    for (std::size_t i = 0; i < nodes_.size(); ++i) by_depth[i] = i;
    std::ranges::stable_sort(by_depth, {},
                             [&](std::size_t order) { return nodes_[order].place.depth; });
    for (const std::size_t order : by_depth) {
      Node& node = nodes_[order];
      if (node.place.parent && !nodes_[*node.place.parent].shown) continue;
      const bool wanted = !folds() || (looks_.empty() ? node.place.depth < kDepthWithoutSearch
                                                      : looks_.contains(order));
      node.shown = wanted && room > 0;
      node.folded = !node.shown;
      if (node.shown) --room;
    }
  }

  // Each subtree as narrow as its boxes allow, a parent in the middle above its children.
  void place() {
    const auto root = std::ranges::find_if(nodes_, [](const Node& n) { return !n.place.parent; });
    if (root == nodes_.end()) return;
    const Reach reach = reach_of(*root);
    double least = 0;
    double most = 0;
    for (const auto& [left, right] : reach) {
      least = std::min(least, left);
      most = std::max(most, right);
    }
    const Metrics& m = scene_.metrics;
    picture_.size =
        Size(most - least + 2 * m.gap, head_ + level_ * static_cast<double>(reach.size()) + m.gap);
    shift(*root, std::max(m.gap, (scene_.room.width() - (most - least)) / 2) - least);
  }

  Size size_of(const Node& node) const {
    return node.shown ? box_ : Size(scene_.metrics.ch * 11, box_.height());
  }

  Reach reach_of(const Node& node) {
    const double width = size_of(node).width() / 2 + 3;
    std::array<Reach, 2> below;
    for (std::size_t side = 0; node.shown && side < 2; ++side) {
      if (node.children[side]) below[side] = reach_of(nodes_[*node.children[side]]);
    }
    double half = width / 2;
    for (std::size_t level = 0; level < std::min(below[0].size(), below[1].size()); ++level) {
      half = std::max(half, (below[0][level].second - below[1][level].first) / 2);
    }
    if (node.children[0]) nodes_[*node.children[0]].x = -half;
    if (node.children[1]) nodes_[*node.children[1]].x = half;
    return side_by_side(below[0], below[1], half, {-width, width});
  }

  void shift(Node& node, double by) {
    node.x += by;
    for (const auto& child : node.children) {
      if (child && node.shown) shift(nodes_[*child], node.x);
    }
  }

  Change change_at(const Tree::Entry& entry) const {
    const auto* old = before_ == nullptr ? nullptr : before_->find(entry.range);
    if (old == nullptr) return Change::Added;
    return old->size() == entry.value.size() ? Change::Same : Change::Changed;
  }

  Point centre(const Node& node) const {
    return {node.x, head_ + level_ * static_cast<double>(node.place.depth) + box_.height() / 2};
  }

  const Tree::Look* look_at(std::size_t order) const {
    const auto found = looks_.find(order);
    return found == looks_.end() ? nullptr : &found->second;
  }

  void draw_nodes() {
    for (const Node& node : nodes_) {
      if (!node.place.parent || (!node.shown && !node.folded)) continue;
      const bool walked = look_at(node.place.order) != nullptr;
      picture_.line(centre(nodes_[*node.place.parent]), centre(node),
                    walked ? Color::Accent : Color::Frame, walked ? 2.5 : 1.2);
    }
    for (const Node& node : nodes_) {
      Rect at(Point(), size_of(node));
      at.move_centre(centre(node));
      if (!at.intersects(scene_.visible)) continue;
      if (node.shown) draw_node(*node.entry, node.place, at);
      if (node.folded) draw_folded(node, at);
    }
  }

  void draw_folded(const Node& node, const Rect& at) {
    const Metrics& m = scene_.metrics;
    const std::string end = end_words(node.place.largest_end);
    picture_.round(at, Color::Page, Color::Frame, 1);
    picture_.words(Rect(at.left(), at.top() + 1, at.width(), m.line), text("\u25b8 {}", node.below),
                   Color::Muted, Face::MonoSmall, Align::Centre);
    picture_.words(Rect(at.left(), at.top() + m.line, at.width(), m.small), "\u2264" + end,
                   Color::Muted, Face::Small, Align::Centre);
    picture_.item(
        {.area = at, .name = text("folded: {} ranges, largest end below {}", node.below, end)});
  }

  void draw_node(const Tree::Entry& entry, const Tree::Place& place, const Rect& at) {
    const Metrics& m = scene_.metrics;
    const Tree::Look* look = look_at(place.order);
    picture_.round(at,
                   look == nullptr ? Color::Card
                   : look->hit     ? Color::AddedTint
                                   : Color::ChangedTint,
                   place.red ? Color::Bad : Color::Text, place.red ? 1.5 : 2.5);
    const std::string mark = glyph(change_at(entry));
    const std::string range =
        mark + text("[{}, {})", bytes_words(entry.range.begin, 10), end_words(entry.range.end));
    const std::string count = text("{} watchers", entry.value.size());
    const std::string colour = place.red ? "red" : "black";
    const std::string stab = look == nullptr    ? std::string()
                             : look->hit        ? "; the last event is in it"
                             : look->left_alone ? "; left alone: everything below ends too early"
                                                : "; looked at, not in it";
    picture_.words(Rect(at.left() + 3, at.top() + 1, at.width() - 6, m.line), range, Color::Text,
                   Face::MonoSmall, Align::Centre);
    picture_.words(Rect(at.left() + 3, at.top() + m.line, at.width() - 6, m.small),
                   text("\u2264{} \u00b7 {} {}", end_words(place.largest_end), entry.value.size(),
                        place.red ? "R" : "B"),
                   Color::Muted, Face::Small, Align::Centre);
    picture_.item({.area = at,
                   .name = text("{}, largest end below {}, {}, {}{}", range,
                                end_words(place.largest_end), count, colour, stab)});
  }

  void draw_head() {
    const Metrics& m = scene_.metrics;
    const Rect band(scene_.visible.left(), scene_.visible.top(), scene_.room.width(), head_);
    picture_.box(band, Color::Card);
    const Rect first(band.left() + m.gap, band.top(), band.width() - m.gap, m.line);
    if (run_ == nullptr) {
      picture_.say(first, text("n{} is down", scene_.member), Color::Bad);
      return;
    }
    const watch::MatchCost& cost = run_->watches.match_cost();
    const std::string last = looks_.empty()
                                 ? "no event looked up"
                                 : "last event: " + bytes_words(key_) +
                                       ", nodes looked at: " + std::to_string(looks_.size());
    picture_.words(first,
                   text("n{}: {} ranges{}, {}", scene_.member, tree_->size(),
                        folds() ? " (folded)" : std::string(), last),
                   Color::Text, Face::Bold);
    picture_.words(first.translated(0, m.line),
                   text("nodes looked at so far {}; a scan of all watchers would have asked {}",
                        cost.looked_at, cost.naive_scanned),
                   Color::Muted, Face::Small);
    if (tree_->empty()) {
      const Rect hint(band.left() + m.gap, band.bottom(), band.width() - m.gap, m.line);
      picture_.say(hint, "No synced watcher has a range.", Color::Muted);
      picture_.say(hint.translated(0, m.line), "Single keys stand in a map. Try: watch a --prefix",
                   Color::Muted);
    }
  }

  const Scene& scene_;
  Picture picture_;
  const server::VolatileState* run_ = nullptr;
  const Tree* tree_ = nullptr;
  Blob key_;
  const Tree* before_ = nullptr;
  std::map<std::size_t, Tree::Look> looks_;  // of the last event's search, by node
  std::vector<Node> nodes_;                  // ascending
  double head_ = 0;
  double level_ = 0;
  Size box_;
};

}  // namespace

Picture draw_interval_tree(const Scene& scene) {
  return TreePainter(scene).draw();
}

}  // namespace orrery::scene
