// Tests the filter, zoom, scrolling and folds of the debugger's views, by applying the actions that the
// pictures themselves offer.
#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "gui/scene/actions/value_actions.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/views/views.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

const sim::World& workload_world() {
  static const sim::World world = [] {
    script::TestConsole console = script::elected();
    console.run("workload --keys 60 --watchers 210 --via n1\nput /registry/pods/web-3 x\nsettle");
    return console.interpreter.world();
  }();
  return world;
}

// One view in a panel, as a host operates it.
class OperatedView {
 public:
  explicit OperatedView(Picture (*draw)(const Scene&)) : draw_(draw) {}

  Picture picture() const {
    return draw_({.now = workload_world(),
                  .before = workload_world(),
                  .viewport_size = {580, 305},
                  .view = state_});
  }

  void apply(std::string_view action) { apply_view_action(state_, action); }

  // Returns false if the picture does not offer the gesture.
  bool gesture(const std::string& name) {
    const auto gestures = picture().gestures;
    if (gestures.contains(name)) apply(gestures.at(name));
    return gestures.contains(name);
  }

  bool click(std::string_view text) {
    for (const Item& item : picture().items) {
      if (item.view_action.empty() || !script::has(item.name, text)) continue;
      apply(item.view_action);
      return true;
    }
    return false;
  }

  std::set<std::string> names(std::string_view start) const {
    std::set<std::string> out;
    for (const Item& item : picture().items) {
      if (item.name.starts_with(start) && item.ref.kind != Ref::Kind::Nothing)
        out.insert(item.name);
    }
    return out;
  }

  std::set<std::string> names_on_all_pages(std::string_view start) {
    std::set<std::string> out = names(start);
    while (gesture("page-down")) out.merge(names(start));
    return out;
  }

 private:
  Picture (*draw_)(const Scene&);
  ViewState state_;
};

TEST(DebuggerControls, PagingReachesEveryKeyAndEveryWatcher) {
  EXPECT_EQ(OperatedView(draw_revisions).names_on_all_pages("Key ").size(), 60U);
  EXPECT_EQ(OperatedView(draw_watchers).names_on_all_pages("n1 s").size(), 210U);
}

TEST(DebuggerControls, AFilterLeavesExactlyWhatMatches) {
  OperatedView revisions(draw_revisions);
  revisions.apply("filter SECRETS");
  const auto keys = revisions.names_on_all_pages("Key ");
  EXPECT_EQ(keys.size(), 6U);
  for (const std::string& name : keys) EXPECT_TRUE(script::has(name, "/secrets/")) << name;

  OperatedView watchers(draw_watchers);
  std::set<std::string> expected = OperatedView(draw_watchers).names_on_all_pages("n1 s");
  std::erase_if(expected, [](const std::string& name) { return !script::has(name, "/pods/"); });
  watchers.apply("filter /pods/");
  EXPECT_EQ(watchers.names_on_all_pages("n1 s"), expected);
  watchers.apply("filter w207");
  EXPECT_EQ(watchers.names("n1 s").size(), 1U);

  OperatedView logs(draw_raft_logs);
  logs.apply("filter secrets");
  EXPECT_GE(logs.names("n1 index").size(), 4U);
  for (const std::string& name : logs.names("n1 index"))
    EXPECT_TRUE(script::has(name, "/secrets/")) << name;
}

TEST(DebuggerControls, AFilterWithoutAMatchShowsANoMatchesNotice) {
  const std::vector<std::pair<Picture (*)(const Scene&), const char*>> views{
      {draw_raft_logs, "No entry matches."},
      {draw_revisions, "No key matches the filter."},
      {draw_watchers, "No watcher matches the filter."}};
  for (const auto& [draw, notice] : views) {
    OperatedView view(draw);
    view.apply("filter nowhere");
    EXPECT_TRUE(script::has(view.picture().text_twin(), notice)) << view.picture().text_twin();
  }
}

TEST(DebuggerControls, ZoomingOutShowsMoreAndResetReturns) {
  const std::vector<std::pair<Picture (*)(const Scene&), const char*>> views{
      {draw_raft_logs, "n1 index"},
      {draw_revisions, "Key "},
      {draw_watchers, "n1 s"},
      {draw_interval_tree, "Range "}};
  for (const auto& [draw, kind] : views) {
    OperatedView view(draw);
    const auto default_names = view.names(kind);
    while (view.gesture("zoom-out")) {
    }
    EXPECT_GT(view.names(kind).size(), default_names.size()) << kind;
    while (view.gesture("zoom-in")) {
    }
    EXPECT_LE(view.names(kind).size(), default_names.size()) << kind;
    EXPECT_FALSE(view.names(kind).empty()) << kind;
    EXPECT_TRUE(view.gesture("zoom-reset"));
    EXPECT_EQ(view.names(kind), default_names) << kind;
  }
}

TEST(DebuggerControls, ScrollingLeftReachesTheFirstEntryAndFollowReturns) {
  OperatedView logs(draw_raft_logs);
  const auto newest = logs.names("n1 index");
  while (logs.gesture("left")) {
  }
  EXPECT_EQ(logs.names("n1 index 1,").size(), 1U);
  ASSERT_TRUE(logs.click("what the last step touched"));
  EXPECT_EQ(logs.names("n1 index"), newest);
}

TEST(DebuggerControls, ACollapsedIntervalSubtreeExpandsOnClickAndHomeRestoresTheView) {
  OperatedView tree(draw_interval_tree);
  tree.apply("lookup /registry/pods/web-3");
  const auto default_names = tree.names("Range ");
  ASSERT_TRUE(tree.click("skipped")) << tree.picture().text_twin();
  EXPECT_FALSE(std::ranges::includes(default_names, tree.names("Range ")));
  ASSERT_TRUE(tree.gesture("home"));
  EXPECT_EQ(tree.names("Range "), default_names);
}

TEST(DebuggerControls, AWatcherGroupExpandsAndCollapses) {
  OperatedView watchers(draw_watchers);
  ASSERT_TRUE(watchers.click(" more"));
  EXPECT_TRUE(watchers.click("All groups"));
  EXPECT_FALSE(watchers.click("All groups"));
}

TEST(DebuggerControls, AWatcherOfAClientWithManyWatchesHasValueActions) {
  const Ref watcher{.kind = Ref::Kind::Watcher, .member = 1, .text = "s205/0"};
  EXPECT_EQ(value_choices(workload_world(), watcher).size(), 3U);
}

TEST(KeyLabels, ALongKeyIsElidedInItsDirectoriesAndKeepsItsLastSegment) {
  const double width = rough_measurer().width("0123456789", Face::MonoDense);
  EXPECT_TRUE(elide_middle("deployments/web-17", {rough_measurer(), Face::MonoDense, width})
                  .ends_with("/web-17"));
}

TEST(KeyLabels, APathLosesWholeSegmentsAndKeepsTheOneThatTellsItApart) {
  const LabelSpace space{rough_measurer(), Face::MonoDense,
                         rough_measurer().width("0123456789abcdef", Face::MonoDense)};
  EXPECT_EQ(elide_middle("/registry/pods/default/web", space), "\u2026/default/web");
  EXPECT_EQ(elide_middle("/registry/pods/kube-system-of-mine/web", space), "\u2026/web");
  EXPECT_EQ(elide_middle("/registry/services/default/*", space), "\u2026/default/*");
  EXPECT_EQ(distinct_labels({"pods/the-default/web", "services/the-default/web"}, space),
            (std::vector<std::string>{"pods/\u2026/web", "services/\u2026/web"}));
}

TEST(KeyLabels, ARangeNamesItsDirectoryOnceAndKeepsBothBounds) {
  EXPECT_EQ(range_label({Blob("pods/db-6"), Blob("pods/db-9")}), "pods/[db-6, db-9)");
  EXPECT_NE(range_label(Interval::of_key(Blob("pods/[db-6, db-9)"))), "pods/[db-6, db-9)");
  const std::string wide = range_label({Blob(std::string(40, 'a')), Blob(std::string(40, 'z'))});
  EXPECT_TRUE(script::has(elide_middle(wide, {rough_measurer(), Face::MonoDense, 170}), "a, z"));
}

}  // namespace
}  // namespace orrery::scene
