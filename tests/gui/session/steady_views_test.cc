// Tests that Step and Back change neither the panels nor a view's zoom, member or columns at 1366x768, unless the
// subject is out of sight, and that the views show what the headline names or offer its member. It measures the drawn
// shapes, and knows nothing of how a view remembers its framing.
#include <iostream>
#include <map>
#include <random>

#include "gui/scene/base/canvas.h"
#include "gui/scene/base/evidence_marks.h"
#include "gui/scene/base/picture_svg.h"
#include "narration/change_log.h"
#include "tests/gui/scene/shown_run.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

using scene::Picture;
using scene::Ref;

// Where each column's heading stands, by its log index or revision.
using ColumnPlaces = std::map<std::uint64_t, double>;

ColumnPlaces column_places(const Picture& picture) {
  ColumnPlaces out;
  for (const scene::Shape& shape : picture.shapes) {
    if (shape.kind != scene::Shape::Kind::Text || shape.part < 0) continue;
    const std::string& part = picture.parts[static_cast<std::size_t>(shape.part)].name;
    if (part == "index " + shape.text || part == "revision " + shape.text)
      out[std::stoull(shape.text)] = std::round(shape.at.centre().x() * 8 + 0.01) / 8;
  }
  return out;
}

// 0 if there are too few columns to tell.
double column_width(const ColumnPlaces& places) {
  return places.size() < 2 ? 0 : std::next(places.begin())->second - places.begin()->second;
}

// The places of the tree's unfolded nodes.
std::map<std::string, scene::Rect> node_places(const Picture& picture) {
  std::map<std::string, scene::Rect> out;
  for (const scene::Item& item : picture.items) {
    if (item.name.starts_with("Range ["))
      out.try_emplace(item.name.substr(0, item.name.find(')')), item.area);
  }
  return out;
}

bool is_subject(const scene::Item& item) {
  return script::has(item.name, scene::kNamedSuffix) ||
         script::has(item.name, scene::kTouchedSuffix) ||
         script::has(item.name, "it contains the key");
}

struct ShownView {
  std::uint32_t member = 0;
  Picture picture;
  scene::ViewState state;
};

// The Debugger layout beside the Scenario panel, operated as both front ends do.
class SteadyViews : public ::testing::Test {
 protected:
  SteadyViews() { on_.narrator().set_detail(scene::StepGranularity::Change); }

  void TearDown() override {
    EXPECT_EQ(joined(names_.headlines.missing, "\n"), "");
    if (steps_ == 0) return;
    std::cout << text("{} steps, after which a view scrolled {} times; {}\n", steps_, scrolls_,
                      names_.headlines.summary());
  }

  void command(std::string_view lines) {
    on_.type(lines);
    draw();
  }

  void step(int count = 1) {
    for (int i = 0; i < count; ++i) check_move([&] { on_.stepper().step(); });
  }
  void back(int count) {
    for (int i = 0; i < count; ++i) check_move([&] { on_.stepper().back(); });
  }
  void step_until(std::string_view words) {
    for (int i = 0; i < 200; ++i) {
      step();
      if (script::has(headline(), words)) return;
    }
    FAIL() << "no headline says " << words;
  }

  const std::string& headline() { return on_.cursor_narration().telling.sentence.text; }
  const Picture& picture(const std::string& view) { return views_.at(view).picture; }

  void draw() {
    constexpr double kScenarioShare = 0.235;
    while (on_.run_deferred()) {
    }
    LayoutNode root = find_layout("debugger")->layout->root;
    placement_ = placement_in(on_, root);
    apply_placement(root, placement_);
    scene::Size dock = dock_size({1366, 768}, false);
    dock.set_width(dock.width() / (1 + kScenarioShare));
    std::map<std::string, ShownView> last = std::exchange(views_, {});
    for_each_panel(root, dock, [&](const std::string& name, scene::Size size) {
      if (scene::find_picture_row(name) == nullptr) return;
      scene::Scene input = panel_scene(on_, name, size);
      input.metrics.measurer = &scene::svg_measurer();
      input.view = last[name].state;
      scene::apply_view_action(input.view, on_.view_members().holds_views() ? "hold" : "follow");
      ShownView& view = views_[name];
      view = {input.member, scene::picture_row(name).draw(on_, input), input.view};
      view.state.drawn = view.picture.framing;
    });
  }

  HeadlessController on_;
  PanelPlacement placement_;

 private:
  template <class Move>
  void check_move(const Move& move) {
    const std::map<std::string, ShownView> before = views_;
    const std::size_t tree_changes = tree_change_count();
    move();
    draw();
    ++steps_;
    SCOPED_TRACE(text("step {}: {}", on_.position(), headline()));
    for (const auto& [name, view] : views_) {
      SCOPED_TRACE(name);
      // Only a view that the headline needs, such as Leases, may come or go. It covers the tree.
      if (!before.contains(name)) {
        EXPECT_TRUE(name == placement_.guest || name == "interval-tree");
        continue;
      }
      const ShownView& old = before.at(name);
      EXPECT_EQ(view.picture.size, old.picture.size);
      if (scene::picture_row(name).of_one) {
        EXPECT_EQ(view.member, old.member);
      }
      check_columns(old.picture, view.picture);
      if (name == "interval-tree" && tree_changes == tree_change_count())
        check_nodes(old.picture, view.picture);
      if (name != "cluster") {
        EXPECT_EQ(scene::LegibilityCheck(view.picture, scene::svg_measurer()).all(),
                  scene::Flaws());
      }
    }
    names_.check_headline(on_);
  }

  std::size_t tree_change_count() const {
    return on_.branch_summary()
        .changes()
        .up_to(narration::ChangeTopic::Tree, on_.position())
        .size();
  }

  void check_columns(const Picture& before, const Picture& now) {
    const ColumnPlaces was = column_places(before);
    const ColumnPlaces is = column_places(now);
    if (was.empty() || is.empty()) return;
    if (column_width(was) > 0 && column_width(is) > 0) {
      EXPECT_NEAR(column_width(is), column_width(was), 0.3) << "the zoom changed";
    }
    // Back may remove the last columns, and Step may add some where there is room.
    const bool is_steady = std::ranges::all_of(was, [&](const auto& one) {
      const auto found = is.find(one.first);
      return found == is.end() ? one.first > is.rbegin()->first : found->second == one.second;
    });
    if (is_steady) return;
    ++scrolls_;
    const auto was_out_of_sight = [&](const scene::Item& item) {
      const bool has_column =
          item.ref.kind == Ref::Kind::Entry || item.ref.kind == Ref::Kind::Revision;
      return has_column && is_subject(item) && !was.contains(item.ref.number);
    };
    const bool has_lost_all = is.rbegin()->first < was.begin()->first;
    // These marks have no item in their column.
    const std::string words = now.text_twin();
    const bool has_mark = script::has(words, " had at index") || script::has(words, " reads ") ||
                          script::has(words, " refuse");
    EXPECT_TRUE(std::ranges::any_of(now.items, was_out_of_sight) || has_lost_all || has_mark)
        << "the columns moved from\n"
        << before.text_twin() << "\nto\n"
        << words;
  }

  void check_nodes(const Picture& before, const Picture& now) {
    const auto was = node_places(before);
    const auto is = node_places(now);
    // The tree makes room for its shape before a rotation.
    if (was == is || was.empty() || is.empty() || scene::names(now, "Before the rotation")) return;
    ++scrolls_;
    EXPECT_TRUE(
        std::ranges::any_of(now.items,
                            [&](const scene::Item& item) {
                              return item.name.starts_with("Range [") &&
                                     (is_subject(item) || script::has(item.name, "; visited")) &&
                                     !was.contains(item.name.substr(0, item.name.find(')')));
                            }))
        << "the tree moved from\n"
        << before.text_twin() << "\nto\n"
        << now.text_twin();
  }

  std::map<std::string, ShownView> views_;
  SentenceCheck names_{.draw =
                           [this](HeadlessController& /*on*/, scene::Size /*window*/) {
                             std::vector<Picture> out;
                             out.reserve(views_.size());
                             for (const auto& [name, view] : views_) out.push_back(view.picture);
                             return out;
                           },
                       .marks = {scene::kNamedSuffix}};
  std::size_t steps_ = 0;
  std::size_t scrolls_ = 0;
};

TEST_F(SteadyViews, ThroughAVictimAPartitionACrashInACompactionAndBack) {
  on_.files().explore();
  command("stall w1");
  step(5);
  command("partition leader");
  step_until("becomes leader");
  step(8);
  command("compact 100 --batch-limit 30 --via n1 &");
  step_until("n1 commits a batch");
  command("crash n1");
  step(3);
  command("heal|restart n1");
  step(40);
  back(90);
}

TEST_F(SteadyViews, AStepOnAnotherMemberIsOfferedAndNeitherMarkedNorFramed) {
  command("until leader != none|repeat 6 put a %|settle|compact 5 --via n1 &");
  step_until("n3 compacts its store");
  const scene::Item* offer = scene::item_named(picture("revisions"), "Show n3, where this happens");
  ASSERT_NE(offer, nullptr) << picture("revisions").text_twin();
  EXPECT_EQ(offer->view_action, scene::kFollowHeadline);
  EXPECT_FALSE(scene::names(picture("revisions"), scene::kNamedSuffix));
  EXPECT_EQ(placement_.offer, "Show n3");
  EXPECT_NE(placement_.framed, "revisions");

  on_.follow_headline();
  draw();
  EXPECT_TRUE(scene::names(picture("revisions"), "n3 compacts its history"));
  EXPECT_EQ(placement_.framed, "revisions");
  step(6);
  EXPECT_EQ(on_.view_members().member_for(scene::MemberTopic::Store), 3U);
  command("crash n2");
  EXPECT_EQ(on_.view_members().member_for(scene::MemberTopic::Store), 2U);
}

TEST_F(SteadyViews, TheLogsKeepTheirValuesAtAnOverwrite) {
  command("until leader != none|repeat 9 put k% v|settle|partition n3|put a lost --via n3 &");
  command("until leader != n3 within 10s|run 10ms|put a won --via leader --client c2|heal");
  for (int i = 0; i < 20 && !scene::names(picture("raft-logs"), "n3 had at index"); ++i) step();
  ASSERT_TRUE(scene::names(picture("raft-logs"), "n3 had at index"));
  EXPECT_TRUE(scene::shows(picture("raft-logs"), "a = lost|"));
  EXPECT_TRUE(scene::shows(picture("raft-logs"), "a = won|"));
}

TEST_F(SteadyViews, ACompactionKeepsItsValuesColumnsAndCountsAcrossACrash) {
  command("until leader != none|put b x|repeat 12 put a v%|settle|run 200ms");
  command("compact 13 --batch-limit 4 --via n1 &");
  const ColumnPlaces columns = column_places(picture("revisions"));
  const auto expect = [&](std::initializer_list<const char*> all) {
    for (const char* words : all) EXPECT_TRUE(scene::names(picture("revisions"), words));
    EXPECT_EQ(column_places(picture("revisions")), columns);
    EXPECT_TRUE(scene::shows(picture("revisions"), "|\"v10\"|"));
  };
  step_until("n1 deletes 3 records");
  expect({"batch 1: 3 deleted, not yet on disk", "3 gone, 2 kept, 7 pending"});
  step_until("n1 commits a batch");
  expect({"batch 1: 3 deleted, on disk", "batch 2: next"});
  command("crash n1");
  expect(
      {"batch 1: 3 deleted, on disk", "A crash interrupted", "3 gone, 9 records up to it remain"});
  command("restart n1");
  expect({"batch 1: 3 deleted, on disk", "A crash interrupted", "batch 2: next", "3 gone"});
  step_until("n1 commits a batch of its compaction: 3 records deleted since it resumed");
  expect({"batch 2: 3 deleted, on disk", "6 gone, 2 kept, 4 pending"});
  for (int i = 0; i < 40 && !scene::names(picture("revisions"), "Compacted at"); ++i) step();
  step(3);
  expect({"Compacted at 13: 10 gone, 2 kept", "A crash interrupted",
          "a at revision 12, put v10; gone"});
  command("run 1s");
  EXPECT_FALSE(scene::names(picture("revisions"), "gone"));
}

TEST_F(SteadyViews, ACrashUndoesTheBatchThatIsNotYetOnDisk) {
  command("until leader != none|repeat 12 put a v%|settle|run 200ms");
  command("compact 13 --batch-limit 4 --via n1 &");
  step_until("n1 commits a batch");
  step_until("n1 deletes 4 records");
  EXPECT_TRUE(scene::names(picture("revisions"), "8 gone"));
  command("crash n1");
  EXPECT_TRUE(scene::names(picture("revisions"), "4 gone, 8 records up to it remain"));
  EXPECT_FALSE(scene::names(picture("revisions"), "batch 2: 4 deleted"));
}

TEST_F(SteadyViews, WithHundredsOfKeysAndDozensOfRanges) {
  command("until leader != none|workload --keys 200 --watchers 60 --via n1|settle");
  command("put /registry/pods/web-3 x --via n1 &");
  step(20);
  command("compact 180 --batch-limit 10 --via n1 &");
  step(20);
  back(45);
}

// Each share has five generated runs.
class SteadyViewsInRandomRuns : public SteadyViews,
                                public ::testing::WithParamInterface<std::uint32_t> {};

TEST_P(SteadyViewsInRandomRuns, AtEveryStepAndBack) {
  constexpr std::uint32_t kRuns = 5;
  for (std::uint32_t seed = GetParam() * kRuns + 1; seed <= (GetParam() + 1) * kRuns; ++seed) {
    SCOPED_TRACE(text("seed {}", seed));
    std::mt19937 random(seed);
    start_random_run(on_, seed);
    on_.narrator().set_detail(seed % 4 == 1 ? scene::StepGranularity::Engineer
                                            : scene::StepGranularity::Change);
    for (int i = 0; i < 5 && !HasFailure(); ++i) {
      on_.jump(on_.branch().length());
      on_.execute(random_command(random, seed));
      draw();
      step(8);
      back(3);
    }
    on_.switcher().close_run(on_.switcher().current_run().id, Unsaved::Discard);
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, SteadyViewsInRandomRuns, ::testing::Range(0U, 40U));

}  // namespace
}  // namespace orrery::gui
