// The Interval tree view: the red-black tree of a watcher group's ranges, the path of a lookup through
// it, and the reason why each subtree beside the path was skipped. A folded subtree opens in place of
// the whole tree: ViewState::row holds its root. While ViewState::move is set, it shows the last insertion or removal
// after so many moves, or the lookup after so many nodes, and the toolbar's Step and Back go from one to the next.
#include <algorithm>
#include <cmath>
#include <deque>

#include "base/containers/counting.h"
#include "base/strings/plural.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/base/word_wrap.h"
#include "gui/scene/changes/change_marks.h"
#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/changes/tree_marks.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/debugger/debugger_views.h"
#include "gui/scene/debugger/range_rows.h"
#include "gui/scene/debugger/rotation_inset.h"
#include "gui/scene/debugger/single_key_map.h"
#include "gui/scene/debugger/view_footer.h"
#include "gui/scene/debugger/watcher_list.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

// Lengths are in pixels at a text size of 100 %.
constexpr double kTreeBoxWidth = 136;
constexpr double kNaturalTreeBox = 96;
constexpr double kNarrowTreeBox = 80;  // has room for "start > key"
constexpr double kNarrowestTreeBox = 60;
constexpr double kTreeBoxGap = 10;
constexpr double kTreeLevelGap = 17;  // has room for the count of a hidden path
constexpr double kWholeTreeGap = 6;
constexpr double kNaturalTreeLevel = 52;
constexpr double kMoveLine = 17;
constexpr double kTreeTitle = 20;
constexpr double kSingleKeyMap = 150;
constexpr double kSingleKeyBand = 54;
constexpr double kRowsBeside = 320;
constexpr std::size_t kLevelsBeforeCaption = 5;
constexpr std::size_t kListedRanges = 10;
constexpr std::size_t kCandidateNodes = 160;
constexpr std::size_t kSmallTree = 20;  // nodes; a larger one is folded in any panel
constexpr std::size_t kNamedWatchers = 3;
constexpr std::size_t kPathDots = 4;

struct LookCounts {
  std::size_t visited = 0;
  std::size_t matches = 0;
};

// Why a lookup skipped a subtree, in three lengths.
struct SkipReason {
  std::string whole;
  std::string brief;
  std::string briefest;

  bool empty() const { return whole.empty(); }
};

// The room that the tree leaves to what stands around it.
struct TreeMargins {
  double inset = 0;   // at the left
  double beside = 0;  // at the right, for the rows of ranges
  double below = 0;   // for the rows of ranges, or the map of single keys
};

// How much of the tree a layout shows, in ascending order.
enum class TreeFit : std::uint8_t {
  HidesChanges,
  ChangesWithoutMax,
  Changes,
  WholeWithCutLabels,
  Whole
};

// Does not break a line at the space within a range such as "[a, d)".
std::vector<std::string> wrapped_between_ranges(const TextMeasurer& measurer, std::string sentence,
                                                double width) {
  constexpr std::string_view kGlue = "\u00a0";
  for (std::size_t at = sentence.find('['); at != std::string::npos;
       at = sentence.find('[', at + 1)) {
    const std::size_t comma = sentence.find(", ", at);
    if (comma < sentence.find(')', at)) sentence.replace(comma + 1, 1, kGlue);
  }
  std::vector<std::string> out = wrapped(measurer, sentence, Face::Dense, width);
  for (std::string& line : out) {
    for (std::size_t at = line.find(kGlue); at != std::string::npos; at = line.find(kGlue))
      line.replace(at, kGlue.size(), " ");
  }
  return out;
}

class TreePainter {
 public:
  explicit TreePainter(const Scene& scene)
      : scene_(scene),
        canvas_(scene),
        footer_(canvas_),
        links_(link_selection(scene)),
        owners_(scene.now, scene.member) {}

  // requires: the member is running
  NaturalSize natural_size() {
    find_subject();
    if (nodes_.empty()) return {};
    choose_root();
    const std::vector<std::size_t> all = counting(nodes_.size(), std::size_t{0});
    const double rest =
        px(kTreeTitle + kCaptionBand + kToolsLine + 8 + (has_single_keys() ? kSingleKeyBand : 0));
    const auto size_with = [&](double box, double level) {
      const FoldedTree tree =
          fold_tree(nodes_, whole_root_, all,
                    {std::max(px(box), narrowest_box(all)) + px(kTreeBoxGap), 1e9, nodes_.size()});
      return Size(tree.width + px(12), rest + px(level) * static_cast<double>(tree.levels));
    };
    const Size tight = size_with(kNarrowTreeBox, kTallTreeBox + kWholeTreeGap);
    const Size plain = size_with(kNaturalTreeBox, kNaturalTreeLevel);
    const auto with_rows = [&](Size tree) {
      return Size(tree.width(), tree.height() + rows_height());
    };
    if (!inset_) return {{with_rows(plain), with_rows(tight), plain, tight}, tight};
    const Size inset = inset_->natural_size(canvas_);
    const Size both(tight.width() + inset.width(), std::max(plain.height(), rest + inset.height()));
    return {{both, plain, tight},
            both.width() <= canvas_.width() && both.height() <= canvas_.height() ? both : tight};
  }

  Picture draw() {
    if (sim::find_running(scene_.now, scene_.member) == nullptr) return draw_down();
    if (members_with_watchers(scene_.now).empty() && members_with_watchers(scene_.before).empty()) {
      return draw_empty_view(scene_, "No watcher watches a range.",
                             "This tree holds prefix and range watches.", "no ranges");
    }
    find_subject();
    if (move_) return draw_move();
    hand_out_height();
    if (scene_.view.move && moves_.empty() && !lookup_.path.empty()) bottom_ = begin_walk();
    lay_out_tree();
    // The layout is that of the whole lookup, so that the tree holds still during the walk.
    for (std::size_t i = walked_.value_or(lookup_.path.size()); i < lookup_.path.size(); ++i)
      lookup_.looks.erase(lookup_.path[i]);
    const Rect area = tree_area();
    if (nodes_.empty()) {
      canvas_.picture().begin({.name = "empty state", .quiet = true});
      canvas_.empty_state(
          area, text("No {} watcher on n{} watches a range.", group_name(), scene_.member),
          "This tree holds prefix and range watches. Single keys go into a map.");
      canvas_.picture().end_part();
    } else {
      draw_tree(area);
    }
    draw_surroundings(area);
    if (walked_) return canvas_.finish(text("node {} of {}", *walked_, lookup_.path.size()));
    draw_footer();
    return canvas_.finish(subtitle());
  }

 private:
  double px(double pixels) const { return canvas_.px(pixels); }
  bool has_lookup() const { return lookup_.source != TreeLookup::Source::None; }
  const char* group_name() const { return lookup_.is_unsynced ? "unsynced" : "synced"; }
  const Interval& range_of(std::size_t node) const { return nodes_[node].entry->range; }
  std::size_t size_of(std::size_t node) const { return nodes_[node].end - nodes_[node].first; }

  bool has_inset() const { return inset_ && margins_.inset > 0; }

  bool has_single_keys() const {
    std::uint64_t in_tree = 0;
    for (const TreeNode& node : nodes_) in_tree += node.entry->value.size();
    return lookup_.group->size() > in_tree;
  }

  double rows_height() const {
    return range_rows_height(canvas_, std::min(nodes_.size(), kListedRanges)) + px(8);
  }

  // The rings around the nodes need a little room.
  Rect tree_area() const {
    return {Point(px(6) + margins_.inset, std::max(top_, px(2))),
            Point(canvas_.width() - px(6) - margins_.beside, bottom_ - margins_.below)};
  }

  void find_subject() {
    lookup_ = find_lookup(scene_, links_);
    nodes_ = flatten(*lookup_.tree);
    if (lookup_.source != TreeLookup::Source::Scan) find_edit();
  }

  // The tree's levels come first, then the caption and the title, and then what stands around the tree.
  void hand_out_height() {
    std::size_t levels = 2;
    for (const TreeNode& node : nodes_)
      levels = std::max<std::size_t>(levels, node.place.depth + 1);
    ViewRoom room(canvas_.height() - px(5));
    footer_.take_tools(room);
    const double level =
        kTallTreeBox + (nodes_.size() < kSmallTree ? kWholeTreeGap : kTreeLevelGap);
    room.need(px(level) * static_cast<double>(std::min(levels, kLevelsBeforeCaption)));
    if (has_single_keys() && room.take(px(kSingleKeyBand))) spare_below_ = px(kSingleKeyBand);
    footer_.take_caption(room);
    const Framing* held = scene_.held_framing();
    const bool has_two_trees = inset_ || (held != nullptr && held->label_width > 0);
    if (has_two_trees && room.take(px(kTreeTitle))) top_ = px(kTreeTitle);
    bottom_ = footer_.top();
    const double more = std::max(0.0, rows_height() - spare_below_);
    has_rows_below_ = !nodes_.empty() && room.take(more);
    if (top_ == 0 && room.take(px(kTreeTitle))) top_ = px(kTreeTitle);
    if (has_rows_below_) spare_below_ += more + std::min(room.left() / 3, more / 3);
  }

  // What may stand around the tree, the most telling first.
  std::vector<TreeMargins> possible_margins() const {
    std::vector<TreeMargins> out;
    const double map = has_single_keys() && spare_below_ > 0 ? px(kSingleKeyBand) : 0;
    if (inset_ && top_ > 0) {
      const Size inset = inset_->natural_size(canvas_);
      if (inset.height() <= bottom_ - top_ - map && inset.width() < canvas_.width() / 2)
        out.push_back({.inset = inset.width(), .below = map});
    }
    if (has_rows_below_) out.push_back({.below = spare_below_});
    const double beside = std::max(px(kRowsBeside), canvas_.width() * 0.44);
    if (!nodes_.empty() && beside < canvas_.width() / 2)
      out.push_back({.beside = beside, .below = map});
    out.push_back({.below = map});
    if (map > 0) out.emplace_back();
    return out;
  }

  void find_edit() {
    const auto* change = main_change(shown_changes(scene_, ChangeView::Tree));
    // A lookup and an edit would each draw their own path through the tree.
    if (change == nullptr || !scene_.view.lookup.empty() ||
        (lookup_.source == TreeLookup::Source::Write && !scene_.evidence.items.empty()))
      return;
    const RangeTree& before = change->as<narration::TreeChanged>()->before;
    ReplayedEdit replayed = replay_edit(before, *lookup_.tree);
    edit_ = std::move(replayed.whole);
    moves_ = std::move(replayed.moves);
    if (moves_.empty()) return;
    if (!scene_.view.move) {
      if (!scene_.view.row) inset_ = RotationInset::of(before, *lookup_.tree, moves_);
      return;
    }
    move_ = std::min(*scene_.view.move, moves_.size());
    const bool adds = edit_.removed.empty();
    edit_name_ = text("{} {}", adds ? "adding" : "removing",
                      range_label(adds ? edit_.added.front() : edit_.removed.front()));
    nodes_ = nodes_after_moves(before, *lookup_.tree, moves_, *move_);
    edit_ = *move_ == 0 ? TreeEdit() : moves_[*move_ - 1].edit;
    if (*move_ > 0) passed_ = moves_[*move_ - 1].passed;
    if (*move_ > 0) named_ = moves_[*move_ - 1].named;
    lookup_ = {.is_unsynced = lookup_.is_unsynced, .group = lookup_.group, .tree = lookup_.tree};
  }

  // Writes one of the sentences at the bottom, and returns its top. It gets the room that the longest one needs, so
  // that the tree holds still.
  double draw_caption(const std::vector<std::string>& sentences, std::size_t shown) {
    // Step after the last one shows the result, and Back before the first one leaves them.
    auto& gestures = canvas_.picture().gestures;
    gestures["step"] = shown + 1 < sentences.size() ? text("move {}", shown + 1) : "follow";
    if (shown > 0) gestures["back"] = text("move {}", shown - 1);
    const double bottom = canvas_.height() - px(2);
    Rect line = canvas_.line_at(0, px(kMoveLine));
    const auto lines_of = [&](const std::string& sentence) {
      return wrapped_between_ranges(*scene_.metrics.measurer, sentence, line.width() - 2);
    };
    const std::vector<std::string> lines = lines_of(sentences[shown]);
    std::size_t most = 0;
    for (const std::string& one : sentences) most = std::max(most, lines_of(one).size());
    const double top = std::max(px(24), bottom - px(kMoveLine) * static_cast<double>(most) - px(4));
    canvas_.rule(top);
    canvas_.picture().item({.area = canvas_.line_at(top, bottom - top), .name = sentences[shown]});
    canvas_.picture().begin({.name = "caption", .quiet = true});
    line.translate(0, top + px(3));
    for (std::size_t i = 0; i < lines.size() && line.bottom() <= bottom; ++i) {
      canvas_.write(line, lines[i]);
      line.translate(0, line.height());
    }
    return top;
  }

  Picture draw_move() {
    std::vector<std::string> sentences{
        text("This is the tree before {}. Step and Back go through its moves.", edit_name_)};
    for (const TreeMove& move : moves_) sentences.push_back(move.sentence);
    bottom_ = draw_caption(sentences, *move_);
    if (!nodes_.empty()) {
      choose_root();
      choose_boxes(tree_area());
      draw_tree(tree_area());
    }
    return canvas_.finish(
        text("move {} of {}, {}", *move_, moves_.size(), truncate_text(edit_name_, 40)));
  }

  // Returns the top of the caption.
  double begin_walk() {
    walked_ = std::min(*scene_.view.move, lookup_.path.size());
    std::vector<std::string> sentences = describe_visits(lookup_, nodes_);
    sentences.insert(sentences.begin(),
                     "The lookup begins at the root. Step and Back go from node to node.");
    return draw_caption(sentences, *walked_);
  }

  bool is_walked_to(std::size_t node) const {
    return walked_ > 0U && lookup_.path[*walked_ - 1] == node;
  }

  Picture draw_down() {
    const double footer = canvas_.height() - px(kToolsLine + 1);
    canvas_.empty_state(
        Rect(0, 0, canvas_.width(), footer), text("n{} is down.", scene_.member),
        "The interval tree exists only in memory and starts empty after a restart.");
    Rect line = canvas_.line_at(footer + px(3), px(22));
    if (scene_.member <= scene_.now.member_count()) canvas_.restart_link(line);
    canvas_.member_link(line, line.width());
    return canvas_.finish("no ranges");
  }

  bool matches(std::size_t node) const {
    const auto found = lookup_.looks.find(node);
    return found != lookup_.looks.end() && found->second.hit;
  }

  // Whether the search went on at the node, rather than turning back because of its max.
  bool is_on_path(std::size_t node) const {
    const auto found = lookup_.looks.find(node);
    return found != lookup_.looks.end() && (found->second.hit || !found->second.left_alone);
  }

  LookCounts looks_below(std::size_t node) const {
    LookCounts out;
    auto at = lookup_.looks.lower_bound(nodes_[node].first);
    for (; at != lookup_.looks.end() && at->first < nodes_[node].end; ++at) {
      ++out.visited;
      out.matches += at->second.hit ? 1U : 0U;
    }
    return out;
  }

  bool is_visited(std::size_t node) const { return lookup_.looks.contains(node); }

  std::string key_label() const {
    const BytesView key = lookup_.key.view();
    return key_text(
        key.substr(key.size() > prefix_.size() && key.starts_with(prefix_) ? prefix_.size() : 0));
  }

  // Why the search did not enter a subtree; empty if it did, or if it never reached the parent.
  SkipReason skip_reason(std::size_t node) const {
    const auto parent = nodes_[node].place.parent;
    if (!has_lookup() || is_on_path(node) || (parent && !is_on_path(*parent))) return {};
    if (!is_visited(node) && std::ranges::contains(lookup_.path, node)) return {};
    if (!lookup_.looks.contains(node) && parent && *parent < node &&
        lookup_.key < range_of(*parent).begin) {
      return {"skipped: its parent begins after the key", "skipped: further right", "skipped"};
    }
    const Blob& largest = nodes_[node].place.largest_end;
    if (before_end(lookup_.key, largest)) return {"not searched", "skipped", "skipped"};
    const std::string max = max_label(node, px(kTreeBoxWidth));
    return {max + " \u2264 key, so skipped", text("{} \u2264 {}", max, key_label()),
            "max \u2264 key"};
  }

  std::optional<std::size_t> node_of(const Interval& range) const {
    const std::size_t node = position_of_range(nodes_, range);
    return node < nodes_.size() && range_of(node) == range ? std::optional(node) : std::nullopt;
  }

  bool is_edited(std::size_t node) const {
    return passed_ == range_of(node) || !describe_node_edit(edit_, range_of(node)).empty();
  }

  Highlight highlight_of(std::size_t node) const {
    const Interval& range = range_of(node);
    const auto is_among = [&](const std::vector<Interval>& all) {
      return std::ranges::binary_search(all, range, std::less<>());
    };
    const bool was_hit =
        matches(node) && lookup_.source == TreeLookup::Source::Write && lookup_.is_of_last_step;
    return {.touched = was_hit || is_among(lookup_.added) || is_among(lookup_.shrunk),
            .related = links_.range ? *links_.range == range
                                    : std::ranges::any_of(links_.keys, [&](const Blob& key) {
                                        return range.holds(key);
                                      })};
  }

  // The nodes to show, the most important first.
  std::vector<std::size_t> candidates() const {
    std::vector<std::size_t> out;
    const auto add = [&](std::optional<std::size_t> node) {
      if (node && *node >= nodes_[root_].first && *node < nodes_[root_].end &&
          out.size() < kCandidateNodes)
        out.push_back(*node);
    };
    const bool is_opened = root_ != whole_root_ || scene_.view.row.has_value();
    if (is_opened) add(root_);
    if (!is_opened) add_notable_nodes(add);
    // The nodes of the other moves come next, so that the same ones stay unfolded from move to move.
    for (std::size_t i = 0; move_ && !is_opened && i < moves_.size(); ++i) {
      for (const Interval& range : moves_[i].named) add(node_of(range));
    }
    add(root_);
    // Breadth first along the lookup's path, and without a lookup through the whole tree.
    for (std::deque<std::size_t> queue{root_}; !queue.empty() && out.size() < kCandidateNodes;
         queue.pop_front()) {
      add(queue.front());
      for (const auto& child : nodes_[queue.front()].children) {
        if (child && (!is_on_path(root_) || is_on_path(*child))) queue.push_back(*child);
      }
    }
    return out;
  }

  template <class Add>
  void add_notable_nodes(const Add& add) const {
    const bool is_queried = has_lookup() && lookup_.source != TreeLookup::Source::Write;
    if (!is_queried) add_changed_nodes(add);
    if (links_.range) add(node_of(*links_.range));
    if (const auto watcher_key = move_ ? std::nullopt : watcher_of_sentence(scene_)) {
      const watch::Watcher& watcher = *scene_.running(scene_.member)->watches.find(*watcher_key);
      add(node_of(interval_of(watcher.key, watcher.range_end)));
    }
    // The narrowest matches come last in key order and say the most about the key.
    std::size_t count = 0;
    for (auto at = lookup_.looks.rbegin();
         at != lookup_.looks.rend() && count < kCandidateNodes / 8; ++at) {
      if (at->second.hit) add(at->first);
      count += at->second.hit ? 1U : 0U;
    }
    if (count == 0) add(deepest_on_path());
    if (is_queried) add_changed_nodes(add);
  }

  template <class Add>
  void add_changed_nodes(const Add& add) const {
    if (!lookup_.added.empty()) add(node_of(lookup_.added.back()));
    if (!lookup_.shrunk.empty()) add(node_of(lookup_.shrunk.back()));
    if (!edit_.added.empty()) add(node_of(edit_.added.back()));
    for (const TreeRotation& rotation : edit_.rotations) {
      add(node_of(rotation.up));
      add(node_of(rotation.down));
    }
    for (const NodeEdit& one : edit_.nodes) add(node_of(one.range));
    for (const Interval& range : named_) add(node_of(range));
    if (edit_.parent_of_removed) add(node_of(*edit_.parent_of_removed));
  }

  std::optional<std::size_t> deepest_on_path() const {
    std::optional<std::size_t> out;
    for (const auto& [node, look] : lookup_.looks) {
      if (is_on_path(node) && (!out || nodes_[node].place.depth > nodes_[*out].place.depth))
        out = node;
    }
    return out;
  }

  void choose_root() {
    while (nodes_[whole_root_].place.parent) whole_root_ = *nodes_[whole_root_].place.parent;
    const auto opened = static_cast<std::size_t>(scene_.view.row.value_or(-1));
    root_ = opened < nodes_.size() ? opened : whole_root_;
    if (const auto parent = nodes_[root_].place.parent) {
      canvas_.picture().gestures["page-up"] = text("row {}", *parent);
    }
  }

  // The width that the labels of these nodes need.
  double narrowest_box(const std::vector<std::size_t>& shown) const {
    std::vector<Interval> ranges;
    ranges.reserve(shown.size());
    for (const std::size_t node : shown) ranges.push_back(range_of(node));
    const Bytes prefix = shared_prefix(ranges);
    double out = px(kNarrowestTreeBox);
    for (const Interval& range : ranges) {
      out =
          std::max(out, canvas_.text_width(range_label(range, prefix), Face::MonoStrong) + px(14));
    }
    return out;
  }

  // A small tree may take the room that all its labels need, also those beside the lookup's path.
  double uncut_box() const {
    if (size_of(root_) >= kSmallTree || scene_.view.zoom != 0) return 0;
    return std::min(narrowest_box(counting(size_of(root_), nodes_[root_].first)),
                    px(kTreeBoxWidth + 50));
  }

  void lay_out(const std::vector<std::size_t>& wanted, const Rect& area, Size box, double gap) {
    const double levels = std::max(1.0, std::floor((area.height() - px(3)) / (box.height() + gap)));
    box_ = box;
    framing_ = {.node_count = nodes_.size(), .wanted = wanted, .box = box, .gap = gap};
    layout_ = fold_tree(
        nodes_, root_, wanted,
        {box.width() + px(kTreeBoxGap), area.width() + 1e-6, static_cast<std::size_t>(levels)});
  }

  bool fits_whole(const Rect& area, Size box) {
    if (size_of(root_) >= kSmallTree) return false;
    std::vector<std::size_t> all = counting(size_of(root_), nodes_[root_].first);
    std::ranges::stable_sort(all, {}, [&](std::size_t node) { return nodes_[node].place.depth; });
    lay_out(all, area, box, px(kWholeTreeGap));
    return layout_.boxes.size() == all.size();
  }

  bool is_unfolded(std::size_t node) const {
    return std::ranges::any_of(
        layout_.boxes, [&](const TreeBox& box) { return box.node == node && !box.is_fold; });
  }

  bool shows_changed_nodes() const {
    bool out = true;
    // The user has opened a subtree, or several edits have changed too much to follow.
    if (scene_.view.row || moves_.empty()) return out;
    add_changed_nodes(
        [&](std::optional<std::size_t> node) { out = out && (!node || is_unfolded(*node)); });
    return out;
  }

  // After a step that changed no node, the last layout stays if it shows all that the step is about.
  bool keep_layout() {
    const Framing* held = scene_.held_framing();
    if (held == nullptr || held->tree.node_count != nodes_.size() || scene_.view.row ||
        !lookup_.removed.empty() || inset_)
      return false;
    const TreeFraming& tree = held->tree;
    margins_ = {held->label_width, static_cast<double>(held->slots), tree.axis};
    lay_out(tree.wanted, tree_area(), tree.box, tree.gap);
    bool out = true;
    add_notable_nodes(
        [&](std::optional<std::size_t> node) { out = out && (!node || is_unfolded(*node)); });
    return out;
  }

  // Nothing stands around the tree at the price of a node that the tree alone would show.
  void choose_margins() {
    margins_ = {};
    const TreeFit best = choose_boxes(tree_area());
    for (const TreeMargins& one : possible_margins()) {
      margins_ = {one.inset, std::floor(one.beside), one.below};
      if (choose_boxes(tree_area()) >= best) return;
    }
  }

  void lay_out_tree() {
    if (nodes_.empty()) {
      margins_ = possible_margins().front();
      return;
    }
    choose_root();
    if (!keep_layout()) choose_margins();
    if (scene_.view.row) return;
    Framing& framing = canvas_.picture().framing;
    framing.tree = framing_;
    framing.tree.axis = margins_.below;
    framing.label_width = margins_.inset;
    framing.slots = static_cast<std::int64_t>(margins_.beside);
  }

  // A shortened label misleads less than a node that stands where its parent should.
  bool fits_with_cut_labels(const Rect& area, Size uncut) {
    const auto fits = [&](double width) {
      return width < uncut.width() && fits_whole(area, {width, uncut.height()});
    };
    return fits(px(kNaturalTreeBox)) || fits(px(kNarrowTreeBox));
  }

  // Boxes shrink before a small tree is folded, and before a node that changed is.
  TreeFit choose_boxes(const Rect& area) {
    const std::vector<std::size_t> wanted = candidates();
    const double natural =
        std::min(std::clamp(narrowest_box(wanted), px(kTreeBoxWidth - 26), px(kTreeBoxWidth + 50)),
                 std::max(area.width() / 4.6, px(kTreeBoxWidth - 26)));
    const double wide =
        std::min(natural * scene_.view.zoom_factor(), area.width() / 2 - px(kTreeBoxGap));
    const bool is_tall =
        area.height() >= px(2 * (kTallTreeBox + kTreeLevelGap) + 3) && scene_.view.zoom > -2;
    const double high = px(is_tall ? kTallTreeBox : kLowTreeBox);
    const bool may_shrink =
        scene_.view.zoom <= 0 && (wanted.size() < kSmallTree || !moves_.empty());
    const double tight = may_shrink ? std::min(wide, narrowest_box(wanted)) : wide;
    const double narrow = std::clamp(px(kNarrowTreeBox), tight, wide);
    for (const double width :
         {std::max(wide, uncut_box()), wide, (wide + narrow) / 2, narrow, tight}) {
      if (fits_whole(area, {width, high})) return TreeFit::Whole;
    }
    if (may_shrink && fits_with_cut_labels(area, {tight, high})) return TreeFit::WholeWithCutLabels;
    // A folded tree needs longer edges, on which the counts of its hidden nodes lie.
    const double gap =
        std::clamp(area.height() / 4 - high, px(kTreeLevelGap), px(kTreeLevelGap + 12));
    lay_out(wanted, area, {wide, high}, gap);
    if (shows_changed_nodes()) return TreeFit::Changes;
    for (const double height : {high, px(kLowTreeBox)}) {
      const Size box(std::min(tight, px(kTreeBoxWidth - 26)), height);
      if (!fits_whole(area, box)) lay_out(wanted, area, box, px(kTreeLevelGap));
      if (shows_changed_nodes())
        return height == high ? TreeFit::Changes : TreeFit::ChangesWithoutMax;
    }
    return TreeFit::HidesChanges;
  }

  void draw_tree(const Rect& area) {
    // Spare room widens the boxes, up to what their labels can use, and spreads the levels.
    const double stretch = std::min(area.width() / layout_.width, 1.6);
    box_.set_width((box_.width() + px(kTreeBoxGap)) * std::min(stretch, 1.15) - px(kTreeBoxGap));
    const auto used = static_cast<double>(layout_.levels);
    const double pitch = std::min((area.height() - px(3)) / used, box_.height() + px(52));
    const bool has_top_path = layout_.boxes.front().path_top != layout_.boxes.front().node;
    const double top = area.top() + (area.height() - pitch * (used - 1) - box_.height() +
                                     (has_top_path ? px(kTreeLevelGap - 3) : 0)) /
                                        2;
    for (const TreeBox& box : layout_.boxes) {
      const double x = area.centre().x() + (box.x - layout_.width / 2) * stretch;
      places_.emplace_back(
          Point(x - box_.width() / 2, top + pitch * static_cast<double>(box.level)), box_);
    }
    if (has_inset() && !inset_->is_whole_tree()) draw_ground_of_rotation();
    for (std::size_t i = 1; i < places_.size(); ++i) draw_edge(i);
    const std::vector<std::string> labels = node_labels();
    for (std::size_t i = 0; i < places_.size(); ++i) {
      const TreeBox& box = layout_.boxes[i];
      drawn_.taken.push_back(places_[i].adjusted(-px(3), -px(3), px(3), px(3)));
      if (box.path_top != box.node) draw_hidden_path(box, places_[i]);
      begin(box.is_fold ? "fold" : "node", box.node);
      if (box.is_fold) draw_fold(box.node, places_[i]);
      if (!box.is_fold) draw_node(box.node, labels[i], places_[i]);
      const bool is_subject = walked_ ? is_walked_to(box.node) : highlight_of(box.node).related;
      rows_.push_back({box.node, box.is_fold ? counted(size_of(box.node), "range") : labels[i],
                       box.is_fold, is_subject});
    }
    drawn_.area = area;
    drawn_.prefix = prefix_;
    drawn_.has_inset = has_inset();
    draw_tree_marks(canvas_, has_inset() ? edit_since_inset() : edit_, drawn_);
  }

  // Shows where the inset's part of the tree has gone: the subtree of its highest node, level by level.
  void draw_ground_of_rotation() {
    const auto node_at = [&](const Interval& range) -> const TreeNode& {
      return nodes_[position_of_range(nodes_, range)];
    };
    const TreeNode& top = node_at(std::ranges::min(
        inset_->ranges(), {}, [&](const Interval& one) { return node_at(one).place.depth; }));
    std::map<std::size_t, Rect> levels;
    for (std::size_t i = 0; i < places_.size(); ++i) {
      const TreeBox& box = layout_.boxes[i];
      if (box.node >= top.first && box.node < top.end)
        levels[box.level] = levels[box.level].united(places_[i]);
    }
    canvas_.picture().begin({.name = "rotated part", .quiet = true});
    const double pad = px(5);
    std::optional<double> above;
    for (const auto& [level, at] : levels) {
      const Point corner(at.left() - pad, above.value_or(at.top() - pad));
      canvas_.picture().box(Rect(corner, at.bottom_right() + Point(pad, pad)), Color::Faint);
      above = at.bottom() + pad;
    }
  }

  // A node that the inset draws gets a tag if its color differs from that there, even if it is new.
  TreeEdit edit_since_inset() const {
    TreeEdit out = edit_;
    std::erase_if(out.nodes,
                  [&](const NodeEdit& one) { return inset_->is_red(one.range).has_value(); });
    for (const Interval& range : inset_->ranges()) {
      const bool is_red = nodes_[position_of_range(nodes_, range)].place.red;
      out.nodes.push_back({range, inset_->is_red(range) != is_red, is_red});
    }
    std::ranges::sort(out.nodes, std::less<>(), &NodeEdit::range);
    return out;
  }

  void begin(const char* kind, std::size_t node) {
    canvas_.picture().begin(
        {.name = text("{} {}", kind, range_label(range_of(node))), .quiet = true});
  }

  std::vector<std::string> node_labels() {
    std::vector<Interval> ranges = lookup_.removed;
    ranges.resize(std::min<std::size_t>(ranges.size(), 2));
    for (const TreeBox& box : layout_.boxes) {
      if (!box.is_fold) ranges.push_back(range_of(box.node));
    }
    if (has_inset()) ranges.append_range(inset_->ranges());
    // The labels of max lose the same prefix, so it must not be longer than theirs.
    for (const TreeBox& box : layout_.boxes) {
      const Blob& largest = nodes_[box.node].place.largest_end;
      const bool shows_max = !box.is_fold && skip_reason(box.node).empty();
      if (shows_max && !largest.empty()) ranges.push_back(Interval::of_key(largest));
    }
    prefix_ = shared_prefix(ranges);
    std::vector<std::string> texts;
    texts.reserve(layout_.boxes.size());
    for (const TreeBox& box : layout_.boxes)
      texts.push_back(box.is_fold ? "" : range_label(range_of(box.node), prefix_));
    return distinct_labels(texts,
                           {*scene_.metrics.measurer, Face::MonoStrong, box_.width() - px(11)});
  }

  void draw_edge(std::size_t i) {
    const TreeBox& box = layout_.boxes[i];
    const bool is_walked = is_visited(box.path_top);
    const Rect& parent = places_[*box.parent];
    // An edge is named by both ends in key order, so that a rotation turns it instead of replacing it.
    const auto [low, high] = std::minmax(box.node, layout_.boxes[*box.parent].node);
    canvas_.picture().begin(
        {.name = text("edge {} {}", range_label(range_of(low)), range_label(range_of(high))),
         .quiet = true});
    const double end = places_[i].top() - (box.path_top != box.node ? px(15) : 0);
    const Line& edge = drawn_.edges.emplace_back(Point(parent.centre().x(), parent.bottom()),
                                                 Point(places_[i].centre().x(), end));
    canvas_.picture().line(edge.p1(), edge.p2(), is_walked ? Color::Accent : Color::Wire,
                           px(is_walked ? 2 : 1.4), has_lookup() && !is_walked);
  }

  // The hidden ancestors of a box, from the top. A long path has a gap in its middle.
  std::vector<std::optional<std::size_t>> hidden_ancestors(const TreeBox& box) const {
    std::vector<std::optional<std::size_t>> out;
    for (std::size_t node = box.node; node != box.path_top;) {
      node = *nodes_[node].place.parent;
      out.insert(out.begin(), node);
    }
    if (out.size() > kPathDots) out = {out.front(), std::nullopt, out.back()};
    return out;
  }

  // Each hidden ancestor keeps its color dot. Without them, a red node could seem to be the child of a red one.
  void draw_hidden_path(const TreeBox& box, const Rect& below) {
    const std::size_t count = size_of(box.path_top) - size_of(box.node);
    const LookCounts all = looks_below(box.path_top);
    const LookCounts own = looks_below(box.node);
    const std::size_t hits = all.matches - own.matches;
    const std::string visited =
        text("{} visited{}", all.visited - own.visited, hits == 0 ? "" : text(", {} match", hits));
    const auto ancestors = hidden_ancestors(box);
    const double dots = px(11) * static_cast<double>(ancestors.size());
    const std::string nodes = counted(count, "node");
    const std::string label = canvas_.fitting({nodes + " folded", nodes, with_commas(count), ""},
                                              below.width() - dots - px(12), Face::Small);
    const double wide = dots + canvas_.text_width(label, Face::Small) + px(12);
    const Rect at(below.centre().x() - wide / 2, below.top() - px(16.5), wide, px(13));
    begin("path to", box.node);
    drawn_.taken.push_back(at);
    canvas_.picture().round(at, Color::Card, is_on_path(box.path_top) ? Color::Accent : Color::Wire,
                            1, px(7));
    Point dot(at.left() + px(8), at.centre().y());
    for (const auto& node : ancestors) {
      if (node) draw_color_dot(canvas_, dot, nodes_[*node].place.red);
      if (!node) canvas_.picture().icon(Icon::Dots, dot, px(9), Color::Muted, 1.2);
      dot += Point(px(11), 0);
    }
    canvas_.write(from_x(at, at.left() + dots), label, Color::Muted, Face::Small, Align::Centre);
    canvas_.picture().item(
        {.area = at,
         .name = text("Collapsed: {} on the path to the node below, or in subtrees off that "
                      "path{}. Click to expand.",
                      counted(count, "node"), has_lookup() ? "; " + visited : ""),
         .view_action = text("row {}", box.path_top)});
  }

  // etcd ends the prefix "pods/" at "pods0". Returns that prefix's range, if it gives the node its max.
  std::optional<Interval> directory_at_max(std::size_t node) const {
    const Blob& end = nodes_[node].place.largest_end;
    if (!end.view().ends_with('0')) return std::nullopt;
    const Interval range{Blob(Bytes(end.view().substr(0, end.view().size() - 1)) + "/"), end};
    return node_of(range) ? std::optional(range) : std::nullopt;
  }

  std::string max_gloss(std::size_t node) const {
    const auto directory = directory_at_max(node);
    return directory ? text(" (the first key after {})", range_label(*directory)) : "";
  }

  // A prefix names a max only together with the words "end of", so the prefix is shortened and never they.
  std::string max_label(std::size_t node, double available_width) const {
    const auto directory = directory_at_max(node);
    const std::string words = directory ? "max: end of " : "max ";
    const std::string end = directory ? range_label(*directory, prefix_)
                                      : range_end_label(nodes_[node].place.largest_end, prefix_);
    const double room = available_width - px(10) - canvas_.text_width(words, Face::Small);
    const std::string shown = elide_middle(end, {*scene_.metrics.measurer, Face::Small, room});
    if (!directory || shown == end) return words + shown;
    if (*directory == range_of(node)) return "max: own end";
    return room >= px(24) ? words + shown : "max \u2026";
  }

  std::string short_reason(const SkipReason& reason, double available_width) const {
    return canvas_.fitting({reason.whole, reason.brief, reason.briefest}, available_width - px(9),
                           Face::Small);
  }

  void draw_fold(std::size_t node, const Rect& at) {
    const SkipReason reason = skip_reason(node);
    const LookCounts looks = looks_below(node);
    const std::string count = counted(size_of(node), "node");
    const std::string visited = text("{} visited, {} match", looks.visited, looks.matches);
    std::string detail;
    std::string outcome;
    if (!reason.empty()) {
      detail = short_reason(reason, at.width());
      outcome = "; " + reason.whole;
    } else if (is_on_path(node)) {
      detail = canvas_.fitting({visited, "searched"}, at.width() - px(9), Face::Small);
      outcome = "; " + visited;
    } else {
      detail = max_label(node, at.width());
    }
    canvas_.outline(at, looks.matches > 0 ? kTouchedTint : Color::Faint,
                    is_on_path(node) ? Color::Accent : Color::None, 1, true);
    const std::string title = reason.empty() ? count : count + " skipped";
    const std::string label = canvas_.fitting({title, count, with_commas(size_of(node))},
                                              at.width() - px(9), Face::SmallStrong);
    write_tree_box(canvas_, at, {.label = label, .detail = detail, .is_faded = true},
                   Face::SmallStrong);
    canvas_.picture().item(
        {.area = at,
         .name =
             text("Collapsed: {}, largest range end {}{}. Click to expand.", title,
                  range_end_label(nodes_[node].place.largest_end, {}) + max_gloss(node), outcome),
         .view_action = text("row {}", node)});
  }

  std::string verdict_suffix(std::size_t node, const std::string& reason) const {
    if (matches(node)) return "; it contains the key";
    if (is_on_path(node)) return "; visited, no match";
    if (reason.empty()) return "";
    return "; skipped: " + reason;
  }

  Item node_item(std::size_t node) {
    std::vector<std::string> names;
    // The item refers to one of the range's watchers, and is marked if the sentence is about that one.
    std::optional<watch::WatcherKey> referred;
    const std::optional<watch::WatcherKey> of_sentence = watcher_of_sentence(scene_);
    const watch::WatcherKeySet& watchers = nodes_[node].entry->value;
    watchers.visit([&](watch::WatcherKey watcher_key) {
      if (!referred || watcher_key == of_sentence) referred = watcher_key;
      if (names.size() < kNamedWatchers) names.push_back(owners_.find(watcher_key).name);
    });
    if (watchers.size() > kNamedWatchers)
      names.push_back(text("{} more", watchers.size() - kNamedWatchers));
    const SkipReason reason = skip_reason(node);
    const std::string verdict = verdict_suffix(node, reason.whole);
    const Interval& range = range_of(node);
    return {.name = text("Range [{}, {}), max {}, {}, watched by {}{}{}", key_text(range.begin),
                         range_end_label(range.end, {}),
                         range_end_label(nodes_[node].place.largest_end, {}),
                         nodes_[node].place.red ? "red" : "black", joined(names, ", "),
                         verdict + describe_node_edit(edit_, range), highlight_of(node).suffix()),
            .ref = {.kind = Ref::Kind::Watcher,
                    .member = scene_.member,
                    .number = kWholeRange,
                    .text = watch::to_text(*referred)}};
  }

  // A thick ring is for what the step is about, and a thin one for what it passed or turned.
  double ring_of(std::size_t node) const {
    const bool is_new = edit_.added.size() == 1 && edit_.added.front() == range_of(node);
    if (matches(node) || highlight_of(node).related || is_new || is_walked_to(node) ||
        (move_ && is_edited(node)))
      return 2.4;
    const bool is_edit_alone = edit_.added.size() + edit_.removed.size() == 1 && !has_inset();
    return is_on_path(node) || (is_edit_alone && is_edited(node)) ? 1 : 0;
  }

  std::string watchers_of(std::size_t node) {
    const auto& watchers = nodes_[node].entry->value;
    if (watchers.size() > 1) return counted(watchers.size(), "watcher");
    std::string name;
    watchers.visit([&](watch::WatcherKey watcher_key) { name = owners_.find(watcher_key).name; });
    return name;
  }

  // A node's second line: what the last edit did to its max, or what the lookup found there, or else its max.
  std::string node_detail(std::size_t node, double width) {
    const SkipReason reason = skip_reason(node);
    const NodeEdit* edit = node_edit_of(edit_, range_of(node));
    const bool is_new = std::ranges::binary_search(edit_.added, range_of(node), std::less<>());
    const std::string max = max_label(node, width);
    if (edit != nullptr && edit->old_max != edit->max) {
      const std::string now = range_end_label(edit->max, prefix_);
      return canvas_.fitting(
          {text("max {} \u2192 {}", range_end_label(edit->old_max, prefix_), now),
           "max \u2192 " + now, "max changed"},
          width - px(9), Face::Small);
    }
    if (!reason.empty()) return short_reason(reason, width);
    const auto fitting = [&](const std::vector<std::string>& texts) {
      return canvas_.fitting(texts, width - px(9), Face::Small);
    };
    if (matches(node)) return fitting({"matches " + watchers_of(node), "matches"});
    if (is_on_path(node) && lookup_.key < range_of(node).begin)
      return fitting({"begins after " + key_label(), "start > " + key_label(), "start > key"});
    if (is_on_path(node) && before_end(lookup_.key, nodes_[node].place.largest_end)) {
      return fitting({text("{} comes after {}", max, key_label()),
                      text("{} > {}", max, key_label()), max + " > key", "max > key"});
    }
    return is_new ? fitting({"new, " + max, "new"}) : max;
  }

  void draw_node(std::size_t node, const std::string& label, const Rect& at) {
    draw_tree_node(canvas_, at,
                   {label, node_detail(node, at.width()), nodes_[node].place.red,
                    has_lookup() && !is_visited(node), ring_of(node)});
    const Point corner = at.top_right() + Point(px(1), -px(1));
    if (matches(node) && corner.y() >= px(7) && corner.x() <= canvas_.width() - px(7))
      draw_check_badge(canvas_, corner);
    drawn_.nodes[range_of(node)] = at;
    Item item = node_item(node);
    item.area = at;
    canvas_.picture().item(std::move(item));
  }

  void draw_rows(const Rect& area) {
    draw_range_rows(canvas_, area, rows_, nodes_, lookup_, prefix_);
  }

  // Which tree this is, if it is not simply the group's tree as it stands.
  void draw_title(const Rect& area) {
    const Rect line(area.left(), px(2), area.width(), top_ - px(2));
    std::vector<std::string> titles;
    canvas_.picture().begin({.name = "tag of the tree", .quiet = true});
    if (has_inset()) {
      // The inset lies between the edit and the rotations.
      const bool adds = edit_.removed.empty();
      const std::string edited =
          text("{} {}", range_label(adds ? edit_.added.front() : edit_.removed.front(), prefix_),
               adds ? "added" : "removed");
      canvas_.write(
          Rect(0, line.top(), margins_.inset, line.height()),
          canvas_.fitting({"With " + edited, "Before"}, margins_.inset - px(8), Face::Label),
          Color::Muted, Face::Label, Align::Centre);
      const TreeRotation& first = edit_.rotations.front();
      const std::string turn = edit_.rotations.size() == 1
                                   ? text("After a {} rotation", first.direction())
                                   : "After " + counted(edit_.rotations.size(), "rotation");
      titles = {edit_.rotations.size() == 1
                    ? text("{} at {}", turn, range_label(first.down, prefix_))
                    : turn,
                turn, "After"};
    } else if (has_lookup()) {
      const std::string lookup = "Lookup of " + key_label();
      titles = {lookup + (lookup_.source == TreeLookup::Source::Scan
                              ? " in the catch-up's own tree"
                              : text(" in the {} group's tree", group_name())),
                lookup};
    }
    titles.emplace_back();
    canvas_.write(line, canvas_.fitting(titles, line.width() - 1, Face::Label),
                  has_inset() ? Color::Muted : Color::Accent, Face::Label, Align::Centre);
    canvas_.picture().end_part();
  }

  void draw_surroundings(const Rect& area) {
    if (top_ > 0) draw_title(area);
    if (has_inset())
      inset_->draw(canvas_, Rect(px(4), area.top(), margins_.inset, area.height()), prefix_);
    if (margins_.beside > 0) {
      draw_rows(Rect(Point(area.right() + px(8), px(4)),
                     Point(canvas_.width() - px(8), area.bottom() - px(2))));
    }
    canvas_.picture().end_part();
    if (margins_.below == 0) return;
    canvas_.rule(area.bottom());
    Rect below = canvas_.line_at(area.bottom() + px(4), margins_.below - px(6));
    const bool has_rows =
        has_rows_below_ && margins_.below >= rows_height() - 1e-6 && margins_.beside == 0;
    const double map = std::max(px(kSingleKeyMap), below.width() * 0.24);
    if (has_single_keys() && (!has_rows || 2.5 * map <= below.width())) {
      draw_single_key_map(canvas_, scene_, from_x(below, below.right() - map), lookup_, links_,
                          prefix_);
      below.set_right(below.right() - map - px(14));
    }
    if (has_rows) draw_rows(below);
  }

  std::vector<std::string> footer_note() const {
    if (!lookup_.removed.empty()) {
      const std::string range = range_label(lookup_.removed.back(), prefix_);
      const std::size_t others = lookup_.removed.size() - 1;
      // Without room for the sentence, the box of the removed range says as much.
      return {range + (others == 0 ? " was" : text(" and {} more were", others)) + " removed",
              text("{} removed", counted(others + 1, "range")), ""};
    }
    if (has_lookup() && !nodes_.empty() && prefix_.empty() && !footer_.has_band()) {
      const std::size_t hits = looks_below(whole_root_).matches;
      return {hits == 0 ? "No range contains the key"
                        : text("The key lies in {}", counted(hits, "range")),
              ""};
    }
    // The rows of ranges have their own legend.
    const bool explains_max = footer_.has_band() && !nodes_.empty() && margins_.beside == 0 &&
                              margins_.below < rows_height() - 1e-6;
    if (prefix_.empty() && !explains_max) return {""};
    if (prefix_.empty())
      return {"max: the last end in a node's subtree", "max: subtree's last end", ""};
    return {"Ranges under " + key_text(prefix_), "under " + key_text(prefix_), ""};
  }

  ViewCaption caption(const ViewCaption& change) const {
    if (scene_.comparison != nullptr && lookup_.source >= TreeLookup::Source::Write)
      return comparison_caption(scene_.comparison);
    const bool shows_edit = !edit_.added.empty() || !edit_.removed.empty();
    if (!has_lookup() || nodes_.empty() || shows_edit) return change;
    // The title names the lookup of an earlier step, which the headline is not about.
    if (lookup_.source == TreeLookup::Source::Write) return {};
    const Comparison lookup = lookup_comparison(scene_.now, *lookup_.tree, lookup_.key);
    return comparison_caption(&lookup);
  }

  void draw_footer() {
    if (footer_.has_tools()) draw_tools(footer_.line());
    const ViewCaption change = change_caption(scene_, ChangeView::Tree);
    const ViewCaption shown = caption(change);
    footer_.name(change.text);
    if (shown.text != change.text) footer_.name(shown.text);
    if (footer_.has_band()) footer_.write(shown);
  }

  void draw_tools(Rect& line) {
    canvas_.picture().begin({.name = "tools", .quiet = true});
    const Rect field(line.left() - px(2), line.top(), std::min(px(220), line.width() * 0.32),
                     line.height());
    canvas_.field({field, "lookup", scene_.view.lookup, "Look up any key"}, {});
    line = from_x(line, field.right() + px(10));
    if (!moves_.empty()) {
      const std::string moves = counted(moves_.size(), "move");
      canvas_.link(
          line,
          canvas_.fitting(
              {edit_.removed.empty() ? "Step through the insertion" : "Step through the removal",
               "Step through it", moves},
              line.width() - px(50), Face::DenseStrong),
          {.name = text("Step through the {} of this change", moves), .view_action = "move 0"});
    } else if (lookup_.path.size() > 1) {
      canvas_.link(
          line,
          canvas_.fitting({"Node by node", "Nodes"}, line.width() - px(50), Face::DenseStrong),
          {.name = "Step through the lookup, node by node", .view_action = "move 1"});
    }
    if (!nodes_.empty()) canvas_.controls(line);
    canvas_.member_link(line, line.width());
    const watch::WatchStore& watches = scene_.running(scene_.member)->watches;
    if ((lookup_.is_unsynced || !watches.unsynced().empty()) && line.width() > px(100)) {
      const std::string other = lookup_.is_unsynced ? "synced" : "unsynced";
      canvas_.link(
          line, other + " tree",
          {.name = text("Show the tree of the {} group", other), .view_action = "toggle unsynced"});
    }
    canvas_.write(line, canvas_.fitting(footer_note(), line.width() - 2),
                  lookup_.removed.empty() ? Color::Muted : Color::Bad);
    if (!lookup_.removed.empty() && line.width() > 0)
      canvas_.picture().item({.area = line, .name = footer_note().front() + kTouchedSuffix});
  }

  std::string subtitle() const {
    if (!has_lookup()) return text("{} group: {}", group_name(), counted(nodes_.size(), "range"));
    const std::size_t hits = nodes_.empty() ? 0 : looks_below(whole_root_).matches;
    const std::string key = elide_middle(
        key_label(),
        {*scene_.metrics.measurer, Face::Dense, std::max(px(60), canvas_.width() - px(470))});
    const std::string what = lookup_.source >= TreeLookup::Source::Write ? "lookup of " : "trying ";
    if (nodes_.empty()) return text("{}{}: the tree is empty", what, key);
    return text("{}{}{}: {} of {} visited, {}", lookup_.is_unsynced ? "unsynced, " : "", what, key,
                with_commas(lookup_.looks.size()), counted(nodes_.size(), "node"),
                count_text(hits, "match", "matches"));
  }

  const Scene& scene_;
  Canvas canvas_;
  ViewFooter footer_;
  SelectionLinks links_;
  WatcherOwners owners_;
  TreeLookup lookup_;
  std::vector<TreeNode> nodes_;
  std::size_t whole_root_ = 0;
  std::size_t root_ = 0;  // of what is shown
  FoldedTree layout_;
  std::vector<Rect> places_;  // of the layout's boxes
  std::vector<RangeRow> rows_;
  std::optional<std::size_t> walked_;  // how many of the lookup's nodes are shown; unset = all
  TreeEdit edit_;                      // all of it, or the shown move
  std::vector<TreeMove> moves_;
  std::optional<std::size_t> move_;  // how many of them are shown; unset = their result
  std::optional<Interval> passed_;   // by the shown move
  std::vector<Interval> named_;      // by its sentence
  std::string edit_name_;
  TreeFraming framing_;  // of layout_
  std::optional<RotationInset> inset_;
  TreeMargins margins_;
  double top_ = 0;          // of the tree, below its title
  double bottom_ = 0;       // of the tree and what lies below it
  double spare_below_ = 0;  // the most that may lie below the tree
  bool has_rows_below_ = false;
  DrawnTree drawn_;
  Size box_;
  Bytes prefix_;
};

// The scale is that of the result, so that it stays the same from move to move.
NaturalSize natural_size_of_tree(const Scene& scene) {
  const server::VolatileState* memory = sim::find_running(scene.now, scene.member);
  if (memory == nullptr || memory->watches.synced().ranges().size() >= kSmallTree ||
      memory->watches.unsynced().ranges().size() >= kSmallTree)
    return {};
  Scene result = scene;
  result.view.move.reset();
  result.view.row.reset();
  return TreePainter(result).natural_size();
}

}  // namespace

Picture draw_interval_tree(const Scene& scene) {
  return draw_fitted(
      scene, {natural_size_of_tree, [](const Scene& one) { return TreePainter(one).draw(); }});
}

}  // namespace orrery::scene
