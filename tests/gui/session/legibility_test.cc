// Sweeps the labs, the museum and random runs for text that cannot be read in a window of 1366 by 768. It takes some of
// each, and all with ORRERY_LONG.
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <random>
#include <set>

#include "course/lab_catalog.h"
#include "gui/scene/base/picture_svg.h"
#include "gui/scene/scenario/scenario_views.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/scene/why/why_view.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/timeline_strip.h"
#include "source_dir.h"
#include "tests/gui/scene/legibility_check.h"
#include "tests/gui/scene/shown_run.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

constexpr scene::Size kLaptop(1366, 768);
constexpr scene::Size kLaptopTimeline(1130, 64);
constexpr std::size_t kSweepShares = 3;

bool is_long_sweep() {
  return std::getenv("ORRERY_LONG") != nullptr;
}

std::vector<std::string> swept_labs() {
  if (!is_long_sweep())
    return {"01-first-watch", "02-crash-and-cut", "03-voting", "09-watcher-groups"};
  std::vector<std::string> out;
  for (const course::Lab& lab : course::labs_in(ORRERY_SOURCE_DIR "/labs")) {
    if (std::filesystem::exists(lab.scenario()))
      out.push_back(std::filesystem::path(lab.folder).filename().string());
  }
  return out;
}

std::vector<std::string> swept_bugs() {
  if (!is_long_sweep()) return {"A1-lost-delete", "A2-three-years", "A3-mixed-versions"};
  std::vector<std::string> out;
  for (const auto& file : std::filesystem::directory_iterator(ORRERY_SOURCE_DIR "/labs/museum")) {
    const std::string name = file.path().stem().string();
    if (file.path().extension() == ".crank" && !name.ends_with("-fixed")) out.push_back(name);
  }
  std::ranges::sort(out);
  return out;
}

std::vector<std::string> swept_seeds() {
  std::vector<std::string> out;
  for (int seed = 1; seed <= (is_long_sweep() ? 20 : 8); ++seed)
    out.push_back(std::to_string(seed));
  return out;
}

class LegibleScreens : public ::testing::Test {
 protected:
  void TearDown() override {
    EXPECT_GT(pictures_, 0);
    RecordProperty("pictures", pictures_);
  }

  // Every second screen has its tools, as if under the pointer.
  void look(std::string_view layout, const LayoutNeeds& needs = {}) {
    while (on_.run_deferred()) {
    }
    is_at_rest_ = !is_at_rest_;
    const std::vector<std::string>& featured = on_.explainer().featured_panels();
    LayoutNode root = featured.empty() ? arrange(*find_layout(layout)->layout, is_any_panel, needs)
                                       : arrange_featured(featured);
    if (featured.empty()) apply_placement(root, placement_in(on_, root));
    const scene::Size dock = dock_size(kLaptop, on_.explainer().is_open());
    for_each_panel(root, dock,
                   [&](const std::string& name, scene::Size size) { check(name, size); });
    check("timeline", kLaptopTimeline);
    if (on_.explainer().is_open())
      check("why", {kLaptop.width() - dock.width() - 26, dock.height() - 32});
  }

  // On a laptop, and on a phone.
  void look_at_each_large_view() {
    for (const char* view : {"raft-logs", "revisions", "watchers", "interval-tree"}) {
      for (const scene::Size size : {scene::Size(830, 480), scene::Size(350, 420)})
        check(view, size);
    }
  }

  void look_at_each_layout() {
    for (const char* layout : {"overview", "debugger", "requests", "storage"}) look(layout);
  }

  void look_at_why() {
    Explainer& why = on_.explainer();
    why.open();
    while (why.has_work()) why.advance();
    look("debugger");
    look("overview");
    for (std::size_t link = 1; link <= why.model().answer.links.size(); ++link) {
      on_.execute(why.apply(text("why link {}", link)));
      look(link % 3 == 0 ? "overview" : "debugger");
    }
  }

  // With the console closed, and with it open.
  void look_at_scenario_after(const std::string& action) {
    SCOPED_TRACE(action);
    on_.scenario_panels().apply(action);
    while (on_.run_deferred() || on_.scenario_panels().has_work()) on_.scenario_panels().advance();
    for (const double height : {500.0, 370.0}) {
      check("scenario", {250, height});
      check("outcomes", {730, height});
    }
  }

  HeadlessController on_;

 private:
  static bool is_any_panel(std::string_view /*name*/) { return true; }

  // Empty for a panel that is made of widgets.
  scene::Picture draw(const std::string& name, const scene::Scene& input) {
    if (name == "timeline") return draw_timeline(on_, input);
    if (name == kScenarioPanel)
      return scene::draw_scenario(on_.scenario_panels().lines_model(), input);
    if (name == kOutcomesPanel)
      return scene::draw_outcomes(on_.scenario_panels().map_model(), input);
    if (name == kWhyPanel) return scene::draw_why(input);
    if (std::ranges::count(scene::kSourcePanels, name, &scene::SourcePanelRow::name) > 0) {
      source_.follow_headline(on_.narrator().headline_source_step());
      return source_.draw(name, on_.interpreter(), on_.runs(), input);
    }
    const scene::PictureRow* row = scene::find_picture_row(name);
    return row == nullptr ? scene::Picture() : row->draw(on_, input);
  }

  void check(const std::string& name, scene::Size size) {
    scene::Scene input = panel_scene(on_, name, size);
    input.metrics.measurer = &scene::svg_measurer();
    input.is_at_rest = is_at_rest_;
    const scene::Picture picture = draw(name, input);
    pictures_ += picture.shapes.empty() ? 0 : 1;
    for (const std::string& flaw : scene::LegibilityCheck(picture, scene::svg_measurer()).all()) {
      std::string kind = name + flaw;
      std::erase_if(kind, [](char one) { return one >= '0' && one <= '9'; });
      if (!reported_.insert(kind).second) continue;
      ADD_FAILURE() << text("{} {}x{}, step {}: {}", name, std::lround(size.width()),
                            std::lround(size.height()), on_.position(), flaw);
    }
  }

  scene::SourceWorkspace source_;
  std::set<std::string> reported_;  // flaws without their numbers
  int pictures_ = 0;
  bool is_at_rest_ = false;
};

// CTest lists the cases when they are built, so their number cannot depend on ORRERY_LONG.
class LegibleShare : public LegibleScreens, public ::testing::WithParamInterface<std::size_t> {
 public:
  void sweep(const std::vector<std::string>& names,
             void (LegibleShare::*look_at)(const std::string&)) {
    for (std::size_t i = GetParam(); i < names.size(); i += kSweepShares) {
      SCOPED_TRACE(names[i]);
      (this->*look_at)(names[i]);
      on_.explainer().close();
      on_.switcher().close_run(on_.switcher().current_run().id, Unsaved::Discard);
    }
  }

  void look_at_lab(const std::string& name) {
    ASSERT_TRUE(on_.files().open_lab(text("{}/labs/{}", ORRERY_SOURCE_DIR, name)));
    const auto is_view = [](std::string_view view) {
      return std::ranges::count(scene::picture_rows(), view, &scene::PictureRow::name) > 0;
    };
    CursorPosition seen;
    while (on_.lab_player().continue_lab()) {
      if (on_.lab().waits_for_answer()) on_.lab_player().answer_lab(0);
      if (std::exchange(seen, on_.stand()) == on_.stand()) continue;
      const std::string view = on_.lab_player().focus().value_or(course::LabInitialView()).view;
      look(on_.lab().layout.empty() ? "overview" : on_.lab().layout,
           {.has_guide = true, .focus = std::string(find_panel(view, is_view))});
    }
    EXPECT_TRUE(on_.lab().is_over());
  }

  void look_at_bug(const std::string& name) {
    ASSERT_TRUE(on_.files().open({text("{}/labs/museum/{}.crank", ORRERY_SOURCE_DIR, name)}));
    on_.files().play_to_harm();
    look_at_each_layout();
    look_at_why();
  }

  void look_at_random_run(const std::string& name) {
    std::mt19937_64 random(std::stoul(name));
    const std::uint32_t members = std::stoul(name) % 2 == 0 ? 5 : 3;
    on_.type(text("cluster {} --seed {}|until leader != none", members, name));
    for (int i = 0; i < 24; ++i) {
      on_.execute(scene::random_line(random, members));
      look(i % 3 == 0 ? "overview" : "debugger");
    }
    look_at_each_layout();
    on_.jump(on_.branch_summary().stop_before(on_.position() + 1));
    look_at_why();
  }
};

TEST_F(LegibleScreens, WhileAScenarioIsEditedAndMapped) {
  on_.type(
      "cluster 3|settle|watch /registry/pods/ --prefix|put /registry/pods/default/web-1 Running");
  for (const char* action :
       {"outcomes open", "outcomes try 0 3", "outcomes menu faults", "outcomes menu during",
        "outcomes subject 3", "scenario discard", "outcomes menu find",
        "outcomes find failed-write", "outcomes preview 2", "scenario edit 1",
        "scenario fix 1 clutser 5", "scenario fix 1 cluster 5"})
    look_at_scenario_after(action);
}

TEST_F(LegibleScreens, AtEveryStepOfAnElectionInAPartitionedClusterOfFive) {
  on_.type("cluster 5|until leader != none|settle|partition leader");
  on_.narrator().set_detail(scene::StepGranularity::Student);
  for (int i = 0; i < 30; ++i) {
    ASSERT_TRUE(on_.stepper().step());
    look("debugger");
    look("overview", {.has_guide = true});
  }
  look_at_why();
}

TEST_F(LegibleScreens, WithManyKeysAndAWatcherThatBecomesAVictimAndCatchesUp) {
  on_.type("until leader != none|watch k --via n1 --name slow --window=1000|pause slow");
  for (const char* lines : {"workload --keys 60 --watchers 40 --via n1",
                            "put /registry/pods/web-3 x", "repeat 200 put k %|run 10ms",
                            "resume slow|until slow.events == 200 within 5s", "compact 170"}) {
    on_.type(lines);
    look("debugger");
    look("debugger");
    look("debugger", {.has_guide = true});
  }
}

TEST_F(LegibleScreens, WithFiveMembersTwoHundredKeysAndFiftyWatchersInBothArrangements) {
  on_.type("cluster 5|until leader != none|workload --keys 200 --watchers 50 --via n1|settle");
  const auto step_through = [&](const char* lines, scene::StepGranularity size) {
    on_.type(lines);
    on_.narrator().set_detail(size);
    for (int i = 0; i < 10 && on_.stepper().step(); ++i) {
      look("debugger");
      look_at_each_large_view();
    }
  };
  using enum scene::StepGranularity;
  step_through("partition n4|put /registry/pods/web-3 x --via n1 &", InLogs);
  step_through("put /registry/pods/web-4 y --via n1 &", InTree);
  step_through("get /registry/pods/ --prefix --rev=120 --via n1 &", InRevisions);
  step_through("stall w1|compact 330 --batch-limit 100 --via n1 &", InRevisions);
  step_through("repeat 3 put /registry/pods/filler %|compact 380|resume w1", InWatchers);
}

TEST_P(LegibleShare, OfTheLabsAtEveryPassage) {
  sweep(swept_labs(), &LegibleShare::look_at_lab);
}

TEST_P(LegibleShare, OfTheBugsAtTheirHarmAndEveryLinkOfWhy) {
  sweep(swept_bugs(), &LegibleShare::look_at_bug);
}

TEST_P(LegibleShare, OfRandomRunsAfterEveryCommand) {
  sweep(swept_seeds(), &LegibleShare::look_at_random_run);
}

INSTANTIATE_TEST_SUITE_P(Sweep, LegibleShare, ::testing::Range(std::size_t{0}, kSweepShares));

TEST(Legibility, NoTickOfTheMapCrossesTheNameOfAnEdge) {
  for (const std::size_t bands : {2U, 4U, 6U, 9U, 120U}) {
    scene::OutcomesModel model{.subject = "put k v", .during = "put k v"};
    model.rows.push_back({.title = "n1 crashes", .faults = {}});
    for (std::size_t i = 0; i < bands; ++i) {
      model.moments.push_back(text("n3 gets acknowledgment {}", i));
      outcomes::Band& band = model.rows[0].bands.emplace_back();
      band.first = band.last = i;
      band.outcome.verdict = outcomes::CellVerdict::NotPossible;
    }
    for (const double width : {360.0, 730.0}) {
      SCOPED_TRACE(text("{} bands in {} pixels", bands, std::lround(width)));
      HeadlessController on;
      scene::Scene input = panel_scene(on, std::string(kOutcomesPanel), {width, 500});
      input.metrics.measurer = &scene::svg_measurer();
      const scene::Picture picture = scene::draw_outcomes(model, input);
      EXPECT_EQ(scene::LegibilityCheck(picture, scene::svg_measurer()).all(), scene::Flaws());
      const auto named = static_cast<std::size_t>(std::ranges::count_if(
          picture.shapes, [](const scene::Shape& one) { return one.text.starts_with("n3 gets"); }));
      EXPECT_GE(named, std::min<std::size_t>(bands - 1, width > 700 ? 5 : 1));
    }
  }
}

TEST(Legibility, EachFlawThatIsPlantedInARealPictureIsFound) {
  using scene::Color;
  using scene::Picture;
  HeadlessController on;
  on.files().explore();
  const Picture sound = draw_panel(on, "cluster", {800, 480});
  ASSERT_EQ(scene::LegibilityCheck(sound, scene::rough_measurer()).all(), scene::Flaws());
  const auto index = static_cast<std::size_t>(
      std::ranges::find(sound.shapes, "leader", &scene::Shape::text) - sound.shapes.begin());
  const scene::Rect at = sound.shapes.at(index).at;
  const std::vector<std::pair<const char*, std::function<void(Picture&)>>> plants{
      {"overlapped by 'other'", [&](Picture& one) { one.text(at.translated(9, 3), "other"); }},
      {"elided", [&](Picture& one) { one.shapes[index].at.set_width(30); }},
      {"leaves the picture", [&](Picture& one) { one.shapes[index].at.move_centre({799, 200}); }},
      {"crossed by a box",
       [&](Picture& one) { one.round(at.translated(0, 8), Color::None, Color::Accent); }},
      {"crossed by a circle",
       [&](Picture& one) { one.circle(at.top_left(), 20, Color::None, Color::Accent); }},
      {"crossed by a line",
       [&](Picture& one) { one.line(at.top_left(), at.bottom_right(), Color::Wire); }},
      {"covered by a circle", [&](Picture& one) { one.circle(at.centre(), 5, Color::Card); }},
      {"covered by an icon",
       [&](Picture& one) { one.icon(scene::Icon::Warn, at.centre(), 12, Color::Bad); }},
      {"faint in the dark", [&](Picture& one) { one.shapes[index].pen = Color::Black; }}};
  for (const auto& [flaw, plant] : plants) {
    Picture picture = sound;
    plant(picture);
    EXPECT_THAT(scene::LegibilityCheck(picture, scene::rough_measurer()).all(),
                ::testing::Contains(::testing::ContainsRegex(text("^'leader'.*{}", flaw))));
  }
}

}  // namespace
}  // namespace orrery::gui
