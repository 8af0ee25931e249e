// Tests that the Interval tree view plays an insertion or a removal truthfully, and folds nothing that it changes.
#include <array>
#include <map>
#include <regex>
#include <set>

#include "gui/scene/base/key_labels.h"
#include "gui/scene/debugger/folded_tree.h"
#include "gui/scene/queries/entry_effects.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

// A textbook tree that does only what the sentences on the screen say. Ranges are named by their labels, such as
// "[a, d)", which sort as the ranges do.
class NarratedTree {
 public:
  struct Node {
    std::array<std::string, 2> children = {};
    bool is_red = true;
    std::string max;

    friend bool operator==(const Node&, const Node&) = default;
  };

  // Returns the nodes that the sentence changed.
  std::set<std::string> follow(const std::string& sentence) {
    static const std::regex kClause(
        R"((\[., .\)) (?:joins as a red leaf below the \w+ (\[., .\))|becomes the root))"  // 1, 2
        R"(|(\[., .\)) had (?:no|one|two) child)"                                          // 3
        R"(|(left|right) rotation at (\[., .\)))"                                          // 4, 5
        R"(|(?:(\[., .\)) and )?(\[., .\)) turns? (red|black))"                            // 6 to 8
        R"(|of (\[., .\)) (?:rises|falls) from (.) to (.))");  // 9 to 11
    changed_.clear();
    for (std::sregex_iterator at(sentence.begin(), sentence.end(), kClause), end; at != end; ++at) {
      const std::smatch& match = *at;
      if (match[1].matched) insert(match[1], match[2]);
      if (match[3].matched) erase(match[3]);
      if (match[4].matched) rotate(match[5], match[4] == "left" ? 1 : 0);
      if (match[6].matched) recolor(match[6], match[8] == "red");
      if (match[7].matched) recolor(match[7], match[8] == "red");
      if (!match[9].matched) continue;
      EXPECT_EQ(std::exchange(edit(match[9]).max, match[11]), match[10]) << sentence;
    }
    return changed_;
  }

  const std::map<std::string, Node>& nodes() const { return nodes_; }

 private:
  Node& edit(const std::string& range) {
    changed_.insert(range);
    return nodes_.at(range);
  }

  std::string& link_to(const std::string& range) {
    std::string* at = &root_;
    while (!at->empty() && *at != range) at = &nodes_.at(*at).children[range < *at ? 0 : 1];
    return *at;
  }

  void insert(const std::string& range, const std::string& parent) {
    link_to(range) = range;
    nodes_[range];
    edit(range).max = range.substr(4, 1);
    EXPECT_EQ(parent.empty() ? root_ : nodes_.at(parent).children[range < parent ? 0 : 1], range);
  }

  void erase(const std::string& range) {
    const auto [left, right] = nodes_.at(range).children;
    std::string heir = left.empty() ? right : left;
    if (!left.empty() && !right.empty()) {
      for (heir = right; !nodes_.at(heir).children[0].empty();) heir = nodes_.at(heir).children[0];
      link_to(heir) = nodes_.at(heir).children[1];
      edit(heir) = nodes_.at(range);
    }
    link_to(range) = heir;
    nodes_.erase(range);
  }

  void rotate(const std::string& down, std::size_t side) {
    const std::string up = edit(down).children[side];
    link_to(down) = up;
    edit(down).children[side] = std::exchange(edit(up).children[1 - side], down);
  }

  void recolor(const std::string& range, bool to_red) {
    EXPECT_NE(std::exchange(edit(range).is_red, to_red), to_red) << range;
  }

  std::string root_;
  std::map<std::string, Node> nodes_;
  std::set<std::string> changed_;
};

class TreeMoves : public ::testing::Test {
 protected:
  static constexpr Size kQuarter{550, 230};     // one of the Debugger's four panels at 1366x768
  static constexpr Size kMaximized{1340, 510};  // the same, maximized

  Picture draw(Size size = kQuarter) const { return run_.draw("interval-tree", size); }

  // Adds the range if it is absent, and else removes it.
  void toggle(char begin, char end) {
    const std::string name = text("w{}{}", begin, end);
    const auto [watch, is_new] = watched_.try_emplace(name, text("{}{}", name, ++edits_));
    run_.run(is_new ? text("watch {} {} --via n1 --name {}", begin, end, watch->second)
                    : text("cancel {}\nsettle", watch->second));
    if (!is_new) watched_.erase(watch);
    apply_view_action(run_.view, "follow");
  }

  // Returns whether the click changed the view.
  bool click(std::string_view name) {
    const Picture picture = draw();
    const Item* item = item_named(picture, name);
    EXPECT_NE(item, nullptr) << name << " is not in\n" << picture.text_twin();
    return item != nullptr && apply_view_action(run_.view, item->view_action);
  }

  // Presses Step or Back of the toolbar. Returns whether a move is shown after that.
  bool press(const char* button) {
    const Picture picture = draw();
    return picture.gestures.contains(button) &&
           apply_view_action(run_.view, picture.gestures.at(button)) && run_.view.move;
  }

  std::string sentence() const { return draw().items.at(0).name; }

  std::map<std::string, NarratedTree::Node> real_nodes() const {
    const auto nodes = flatten(run_.world().member(1).running().watches.synced().ranges());
    const auto label = [&](std::optional<std::size_t> node) {
      return node ? range_label(nodes[*node].entry->range) : "";
    };
    std::map<std::string, NarratedTree::Node> out;
    for (const TreeNode& one : nodes) {
      out[label(one.place.order)] = {{label(one.children[0]), label(one.children[1])},
                                     one.place.red,
                                     std::string(one.place.largest_end.view())};
    }
    return out;
  }

  // A node that has not changed may be folded.
  void expect_drawn(const NarratedTree& narrated, const std::set<std::string>& changed,
                    Size size) const {
    const Picture picture = draw(size);
    expect_legible(picture, size);
    for (const auto& [range, node] : narrated.nodes()) {
      const Item* item = item_named(picture, "Range " + range);
      if (item == nullptr && !changed.contains(range)) continue;
      ASSERT_TRUE(names(
          picture, text("Range {}, max {}, {}", range, node.max, node.is_red ? "red" : "black")));
      for (const std::string& child : node.children) {
        const Item* below = child.empty() ? nullptr : item_named(picture, "Range " + child);
        EXPECT_TRUE(below == nullptr || below->area.top() > item->area.bottom()) << child;
      }
    }
  }

  ShownRun run_{1};
  std::map<std::string, std::string> watched_;
  int edits_ = 0;
};

TEST_F(TreeMoves, TheDisplayedMovesTurnTheTreeBeforeIntoTheTreeAfter) {
  std::mt19937_64 random(1);
  NarratedTree narrated;
  std::string all;
  for (int i = 0; i < 500; ++i) {
    const auto begin = static_cast<char>('a' + random() % 16);
    toggle(begin, static_cast<char>(begin + (random() % 2 == 0 ? 2 + begin % 3 : 5 + begin % 5)));
    ASSERT_TRUE(click("Step through"));
    const auto before = narrated.nodes();
    std::set<std::string> changed;
    while (press("step")) {
      const std::string displayed = sentence();
      SCOPED_TRACE(displayed);
      all += displayed;
      const std::set<std::string> now = narrated.follow(displayed);
      expect_drawn(narrated, now, kQuarter);
      changed.insert(now.begin(), now.end());
    }
    ASSERT_TRUE(narrated.nodes() == real_nodes()) << "at edit " << i;
    // A node that changed and changed back may be folded in the result.
    std::erase_if(changed, [&](const std::string& range) {
      if (!narrated.nodes().contains(range)) return true;
      return before.contains(range) &&
             before.at(range).is_red == narrated.nodes().at(range).is_red &&
             before.at(range).max == narrated.nodes().at(range).max;
    });
    expect_drawn(narrated, changed, kMaximized);
    EXPECT_TRUE(narrated.nodes().size() > 15 || !names(draw(kMaximized), "Collapsed"));
    ASSERT_FALSE(HasFailure()) << "at edit " << i;
  }
  for (const char* one : {"the search goes", "will be in its subtree", "has left its subtree",
                          "no children", "one child", "two children", "root is always black",
                          "sibling was red too", "zigzag", "formed a line", "a black sibling",
                          "no red node to lend", "on the inner side", "red outer child"})
    EXPECT_TRUE(script::has(all, one)) << "no edit had this case: " << one;
}

TEST_F(TreeMoves, ADoubleRotationIsPlayedInBothDirections) {
  toggle('m', 'p');
  toggle('c', 'f');
  toggle('g', 'z');
  click("Step through");
  std::vector<std::string> displayed{sentence()};
  for (int i = 0; i < 10 && press("step"); ++i) displayed.push_back(sentence());
  EXPECT_EQ(draw().gestures.at("step"), "follow");
  const std::vector<std::string> beginnings{
      "This is the tree before adding [g, z).", "At [m, p) the search goes left",
      "The max of [m, p) rises from p to z",    "At [c, f) the search goes right",
      "The max of [c, f) rises from f to z",    "[g, z) joins as a red leaf below the red [c, f)",
      "[g, z) and its parent were both red",    "The max of [c, f) falls from z to f",
      "[c, f) and its parent were both red",    "[g, z) turns black and [m, p) turns red",
      "The max of [m, p) falls from z to p"};
  ASSERT_EQ(displayed.size(), beginnings.size());
  for (std::size_t i = displayed.size(); i-- > 0; press("back")) {
    EXPECT_TRUE(displayed[i].starts_with(beginnings[i])) << displayed[i];
    EXPECT_EQ(sentence(), displayed[i]);
  }
  EXPECT_FALSE(names(draw(), "Range [g, z)"));
}

class EightRanges : public TreeMoves {
 protected:
  EightRanges() {
    for (const char* prefix : {"/app/", "/cfg/", "/jobs/", "/svc/", "/svc/api", "/users/"})
      run_.run(text("watch {} --prefix", prefix));
    run_.run("watch /b /k");
    run_.run("watch /users/a /users/c");
  }
};

TEST_F(EightRanges, EveryNodeThatAMoveNamesIsUnfoldedBesideTheScenarioPanel) {
  constexpr Size kPanel{434, 200};
  click("Step through");
  int named = 0;
  while (press("step")) {
    const Picture picture = draw(kPanel);
    expect_legible(picture, kPanel);
    for (const char* range : {"/cfg/*", "/svc/*", "/svc/api*", "/users/*"}) {
      if (!script::has(sentence(), range)) continue;
      ++named;
      EXPECT_FALSE(shapes_of(picture, text("node {}", range)).empty()) << sentence();
    }
  }
  EXPECT_GE(named, 8);
}

TEST_F(EightRanges, TheRangeOfTheWatcherThatTheSentenceIsAboutIsUnfolded) {
  run_.run("watch /users/ --prefix");
  run_.run("run 1ms");
  Scene scene = run_.scene({434, 180});
  int watchers = 0;
  for (const auto& [key, watcher] : scene.running(1)->watches.watchers()) {
    scene.evidence.items = {
        {.kind = narration::NamedItem::Kind::Watcher, .member = 1, .text = watch::to_text(key)}};
    const Picture picture = picture_row("interval-tree").draw(run_, scene);
    const std::string range = range_label(interval_of(watcher.key, watcher.range_end));
    EXPECT_TRUE(names(picture, "Collapsed")) << range;
    EXPECT_FALSE(shapes_of(picture, text("node {}", range)).empty()) << range;
    const auto refers_to_it = [&](const Item& item) {
      return item.ref.text == scene.evidence.items[0].text;
    };
    EXPECT_TRUE(std::ranges::any_of(picture.items, refers_to_it)) << range;
    ++watchers;
  }
  EXPECT_EQ(watchers, 9);
}

TEST_F(EightRanges, EachHasARowWithItsBar) {
  run_.run("run 1ms");
  Scene scene = run_.scene({630, 410});
  scene.is_at_rest = true;
  const Picture picture = picture_row("interval-tree").draw(run_, scene);
  for (const char* range : {"/app/*", "[/b, /k)", "/svc/api*", "/users/[a, c)"})
    EXPECT_FALSE(shapes_of(picture, text("bar {}", range)).empty()) << range;
}

TEST_F(TreeMoves, TenRangesFitAQuarterOfTheDebuggerAndFifteenAMaximizedPanel) {
  for (const char* range : {"ad", "bf", "ce", "dm", "eg", "fk", "gi", "hz", "kp", "mq"}) {
    toggle(range[0], range[1]);
    EXPECT_FALSE(names(draw(), "Collapsed")) << range;
  }
  EXPECT_FALSE(names(draw({434, 222}), "Collapsed")) << "beside the Scenario panel";
  for (const char* range : {"nq", "or", "ps", "qt", "ru"}) toggle(range[0], range[1]);
  EXPECT_FALSE(names(draw(kMaximized), "Collapsed"));
}

}  // namespace
}  // namespace orrery::scene
