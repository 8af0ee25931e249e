// Tests that marks keep their screen through edits and files, and that a lecture plays them.
#include <cstdlib>
#include <map>
#include <random>

#include "gui/scene/base/picture_svg.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/slide_export.h"
#include "gui/session/layouts.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_scene.h"
#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"
#include "script/scenario/line_list.h"
#include "script/scenario/scenario.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// A controller with one view on its screen.
class MarkingUser : public HeadlessController {
 public:
  MarkingUser() {
    narrator().set_detail(scene::StepGranularity::Change);
    marks().set_view_source([this] { return shown(); });
  }

  ShownView shown() const {
    return {view, view_members().member_for(scene::picture_row(view).topic), selected(), state};
  }
  const script::TimelineMark& mark(const std::string& name) const {
    const script::TimelineMark* found = interpreter().marks().find(name);
    if (found == nullptr) throw std::runtime_error("there is no mark " + name);
    return *found;
  }
  std::string headline() const { return cursor_narration().telling.sentence.text; }
  void step_until(const std::string& words) {
    for (int i = 0; i < 400 && !headline().contains(words); ++i) stepper().step();
    ASSERT_THAT(headline(), HasSubstr(words));
  }
  // The headline, and the view's picture with these settings.
  std::string screen(const ShownView& one) {
    while (run_deferred()) {
    }
    const scene::Scene scene = panel_scene(*this, {.name = one.name,
                                                   .visible = {0, 0, 800, 420},
                                                   .selected = selected(),
                                                   .member = one.member,
                                                   .view = one.state,
                                                   .is_at_rest = true});
    return headline() + "\n" + scene::to_svg(scene::picture_row(one.name).draw(*this, scene), "");
  }
  std::string screen_at(const std::string& name) {
    EXPECT_TRUE(execute("jump " + name)) << error_message();
    return screen(marks().shown_view());
  }
  std::string slide() {
    return presenter().draw_slide(panel_scene(*this, {.visible = {0, 0, 1366, 700}})).text_twin();
  }
  void page_down() {
    presenter().apply("marks next");
    while (presenter().is_playing()) presenter().apply("marks tick");
  }

  std::string view = "raft-logs";
  scene::ViewState state;
};

TEST(Marks, OneKeyKeepsTheViewTheMemberTheSelectionAndTheHeadline) {
  MarkingUser on;
  on.type("cluster 3|settle|put a 1|put b 2");
  on.view = "revisions";
  on.state.filter = "b";
  on.select({.kind = scene::Ref::Kind::Revision, .member = 2, .number = 3, .text = "b"});
  const ShownView shown = on.shown();
  const std::string screen = on.screen(shown);
  const std::string headline = on.headline();
  const std::string name = on.marks().mark_here();
  EXPECT_EQ(on.mark(name).title, headline);
  on.select({.kind = scene::Ref::Kind::Member, .member = 3});
  on.type("crash n1|run 3s");
  EXPECT_EQ(on.screen_at(name), screen);
  EXPECT_EQ(on.marks().shown_view().name, "revisions");
  EXPECT_EQ(on.view_members().member_for(scene::MemberTopic::Store), shown.member);
  EXPECT_EQ(on.selected(), shown.selected);
}

TEST(Marks, FollowTheirEventThroughAnEditAndSayWhatItChanged) {
  MarkingUser on;
  on.type("cluster 3|settle|put a 1|put b 2 &");
  on.step_until("committed");
  on.type("mark inside|settle");
  const script::TimelineMark made = on.mark("inside");
  const std::string screen = on.screen_at("inside");
  on.type("scenario edit 3 repeat 3 put a 9");
  EXPECT_GT(on.mark("inside").position, made.position);
  EXPECT_THAT(on.mark("inside").changed, HasSubstr(R"(Line 3 was changed from "put a 1")"));
  EXPECT_THAT(on.screen_at("inside"), HasSubstr("committed"));
  on.type("scenario undo");
  EXPECT_EQ(on.mark("inside"), made);
  EXPECT_EQ(on.screen_at("inside"), screen);
}

TEST(Marks, StayAndSaySoWhenTheirEventNoLongerHappens) {
  MarkingUser on;
  on.type("cluster 3|settle|watch a &|settle|put a 1|settle");
  const std::size_t end = on.position();
  while (!on.headline().contains("queues the event") && on.position() > 0) on.stepper().back();
  const std::string event = on.headline();
  on.type(text("mark queued|jump {}|scenario edit 3 watch other &", end));
  EXPECT_EQ(on.mark("queued").lost, event);
  EXPECT_THAT(on.output_of("jump queued"), HasSubstr("no longer happens"));
  on.type("marks edit queued --view watchers");
  EXPECT_EQ(on.mark("queued").warning(), "");
}

TEST(Marks, FollowAnEventThatMovesToTheLineAbove) {
  MarkingUser on;
  on.type("cluster 1 --snapshot-count 10|settle");
  for (int i = 0; i < 12; ++i) on.type(text("put k{} v", i));
  on.narrator().set_detail(scene::StepGranularity::Engineer);
  while (!on.headline().starts_with("n1 creates a Raft snapshot")) ASSERT_TRUE(on.execute("back"));
  const std::string event = on.headline();
  on.type("mark snapshot|scenario insert 3 put first v");
  EXPECT_EQ(on.mark("snapshot").lost, "");
  on.type("jump snapshot");
  EXPECT_EQ(on.headline(), event);
}

TEST(Marks, AreListedInTimeOrderAndCanBeRenamedAndDeleted) {
  MarkingUser on;
  on.type("cluster 3|settle|mark zeta|put a 1|mark Setup: 12 keys, 8 watchers|put b 1|mark alpha");
  EXPECT_THAT(on.output_of("marks"),
              ::testing::ContainsRegex("zeta.*\n.*Setup: 12 keys.*\n.*alpha"));
  const std::string title = "<b>\"领导者\" & 'x' | $HOME `ls` {n1.term} \\ --note";
  ASSERT_TRUE(on.marks().rewrite("zeta", title, "one\n# two")) << on.error_message();
  on.type("marks delete alpha");
  for (const char* file : {"a.orrery", "a.crank"}) {
    on.type("save " + on.path(file));
    EXPECT_THAT(*platform::read_file(on.path(file)), HasSubstr("领导者"));
    MarkingUser other;
    ASSERT_TRUE(other.files().open({on.path(file)}));
    EXPECT_EQ(other.interpreter().marks().all(), on.interpreter().marks().all()) << file;
    EXPECT_EQ(other.mark("zeta").title, title);
  }
}

TEST(Marks, ALecturePlaysThemAndReturnsFromWhatWasTried) {
  MarkingUser on;
  on.type("cluster 3|settle|mark A leader|put a 1|mark A put|crash n2|run 1s|mark A crash");
  on.presenter().apply("marks start");
  EXPECT_THAT(on.slide(), HasSubstr("A leader"));
  on.presenter().apply("marks next");
  EXPECT_LT(on.position(), on.mark("m2").position) << "it plays the way there";
  on.page_down();
  const std::string slide = on.slide();
  EXPECT_THAT(slide, HasSubstr("A put"));
  on.presenter().apply("marks try");
  on.type("crash n1|run 2s");
  EXPECT_FALSE(on.presenter().shows_slide());
  EXPECT_NE(on.branch().name, "main");
  on.presenter().apply("marks previous");
  EXPECT_TRUE(on.presenter().shows_slide());
  EXPECT_EQ(on.slide(), slide);
  on.page_down();
  on.page_down();
  EXPECT_EQ(on.position(), on.mark("m3").position);
  on.presenter().apply("marks previous");
  EXPECT_EQ(on.slide(), slide);
}

TEST(Marks, AnAnswerBecomesAReportWhoseScriptHasTheMarks) {
  MarkingUser on;
  on.type("cluster 3|settle|crash n2|crash n3");
  on.execute("put a 1");
  on.explainer().open();
  while (on.explainer().has_work()) on.explainer().advance();
  const auto links = on.explainer().model().answer.links;
  ASSERT_GE(links.size(), 2U);
  on.explainer().apply("why marks");
  on.explainer().apply("why marks");
  ASSERT_EQ(on.interpreter().marks().all().size(), links.size());
  const auto files =
      export_report(course::SharedRun::of(on.session(), {.texts = {.title = "a *run*"}}).value());
  ASSERT_TRUE(files) << files.error().detail;
  ASSERT_EQ(files->size(), links.size() + 1);
  const std::string& report = files->front().text;
  EXPECT_THAT(report, HasSubstr("# a \\*run\\*"));
  const std::size_t begin = report.find("```\n") + 4;
  MarkingUser reader;
  ASSERT_TRUE(reader.files().open(
      {reader.write("run.crank", report.substr(begin, report.rfind("```") - begin))}));
  while (reader.lab_player().continue_lab()) {
  }
  EXPECT_EQ(reader.interpreter().marks().all(), on.interpreter().marks().all());
}

TEST(Marks, ANoteStaysTextInAReport) {
  MarkingUser on;
  on.type("cluster 1|settle");
  on.execute(
      R"(mark m --title="The log" --note="----\n- 5\n2020. So\n\x1b[31m \u0645\u200c\u06cc")");
  const auto files = export_report(on.files().share().value());
  ASSERT_TRUE(files) << files.error().detail;
  EXPECT_THAT(files->front().text,
              HasSubstr("\\----\n\n\\- 5\n\n2020\\. So\n\n\\\\x1b\\[31m \u0645\u200c\u06cc\n"));
}

TEST(Marks, AReportHasTheBranchOnTheScreenAndSlidesHaveAll) {
  MarkingUser on;
  on.type(
      "cluster 3|settle|put a 1|mark one --title=First|put b 2|mark two --title=Second|jump one");
  on.type("crash n2|crash n3");
  on.execute("put c 3");
  on.type("mark three --title=Failure");
  const auto files = export_report(on.files().share().value());
  ASSERT_TRUE(files) << files.error().detail;
  EXPECT_THAT(files->front().text,
              ::testing::AllOf(HasSubstr("## 2. Failure"), HasSubstr("crash n3"),
                               HasSubstr("leaves out 1 mark"), Not(HasSubstr("Second")),
                               Not(HasSubstr("put b"))));
  EXPECT_EQ(export_svg(on.files().share_marks("svg", course::SharedData::Simulated).value())
                .value()
                .size(),
            3U);
}

TEST(Marks, AReportHasNoPassword) {
  MarkingUser on;
  on.type("cluster 3 --preset v3.4.23|settle|user add bob:hunter22|put a 1|mark The end");
  on.type("scenario edit 3 user add bob:hunter33");
  const auto files = export_report(on.files().share().value());
  ASSERT_TRUE(files) << files.error().detail;
  for (const ExportedFile& one : *files) EXPECT_THAT(one.text, Not(HasSubstr("hunter")));
}

// Plays one random session, and remembers the screen of each mark.
class MarkedSession {
 public:
  explicit MarkedSession(unsigned seed) : random_(seed) {
    on_.type(text("cluster 3 --seed {}|settle|watch /k --prefix &|settle", seed));
    for (int turn = 0; turn < 22; ++turn) take_turn();
    add_mark();
  }

  // Returns how many marks still have their first screen.
  std::size_t check() {
    on_.type("save " + on_.path("a.orrery") + "|save " + on_.path("a.crank"));
    std::vector<script::TimelineMark> in_script;
    for (const auto& one : on_.interpreter().marks().all()) {
      if (script::is_on_current_branch(on_.timeline(), one)) in_script.push_back(one);
    }
    const auto all = on_.interpreter().marks().all();
    EXPECT_EQ(all.size(), screens_.size());
    for (const auto& one : all) expect_same(on_, one);
    expect_in_file("a.orrery", all, false);
    expect_in_file("a.crank", in_script, true);
    return static_cast<std::size_t>(std::ranges::count(all, "", &script::TimelineMark::warning));
  }

 private:
  std::size_t below(std::size_t count) { return random_() % count; }

  std::string random_line() {
    const std::size_t key = below(3);
    const std::size_t member = 1 + below(3);
    switch (below(9)) {
      case 0: return text("del /k{}", key);
      case 1: return text("get /k{}", key);
      case 2: return text("put /k{} v{} &", key, below(9));
      case 3: return text("crash n{} for 300ms", member);
      case 4: return text("run {}ms", 50 + below(400));
      case 5: return text("watch /k{} &", key);
      default: return text("put /k{} v{}", key, below(9));
    }
  }

  void add_mark() {
    on_.view = kPreviewedViews[below(kPreviewedViews.size())];
    on_.select(below(3) == 0 ? scene::Ref{.kind = scene::Ref::Kind::Member,
                                          .member = static_cast<std::uint32_t>(1 + below(3))}
                             : scene::Ref());
    const std::string screen = on_.screen(on_.shown());
    screens_[on_.marks().mark_here()] = screen;
  }

  void edit() {
    on_.session().scenario().follow(on_.interpreter());
    const std::size_t count = scenario::without_asides(on_.session().scenario().lines()).size();
    if (count < 3) return;
    const std::size_t line = 2 + below(count - 1);
    const std::size_t kind = below(3);
    on_.execute(
        kind == 0 ? text("scenario delete {}", line)
                  : text("scenario {} {} {}", kind == 1 ? "edit" : "insert", line, random_line()));
  }

  void take_turn() {
    const std::size_t kind = below(16);
    if (kind < 4) on_.execute(text("jump {}", on_.branch().length()));
    if (kind < 5) on_.execute(random_line());
    for (std::size_t i = below(5); kind == 5 && i > 0; --i) on_.stepper().step();
    for (std::size_t i = 1 + below(6); (kind == 6 || kind == 7) && i > 0; --i) on_.stepper().back();
    if (kind >= 5 && kind <= 9) add_mark();
    if (kind == 10 || kind == 11 || kind == 12) edit();
    if (kind == 13) on_.execute("scenario undo");
    if (kind == 14) on_.execute("scenario redo");
    if (kind == 15) on_.execute("switch " + on_.branches()[below(on_.branches().size())].name);
  }

  void expect_same(MarkingUser& user, const script::TimelineMark& mark) {
    const std::string screen = user.screen_at(mark.name);
    if (!mark.warning().empty()) return;
    const std::string& first = screens_.at(mark.name);
    ASSERT_EQ(screen.substr(0, screen.find('\n')), first.substr(0, first.find('\n')));
    const auto at =
        static_cast<std::size_t>(std::ranges::mismatch(screen, first).in1 - screen.begin());
    const std::size_t line = screen.rfind('\n', at - 1);
    EXPECT_TRUE(screen == first) << script::mark_command(mark, mark.position)
                                 << screen.substr(line, 300) << "\nwas:" << first.substr(line, 300);
  }

  void expect_in_file(const char* file, std::vector<script::TimelineMark> marks, bool is_script) {
    SCOPED_TRACE(file);
    MarkingUser other;
    ASSERT_TRUE(other.files().open({on_.path(file)}));
    while (other.lab_player().continue_lab()) {
    }
    for (script::TimelineMark& one : marks) {
      if (is_script) one.branch = "main";
      EXPECT_EQ(script::mark_command(other.mark(one.name), other.mark(one.name).position),
                script::mark_command(one, one.position));
      EXPECT_EQ(other.mark(one.name).position, one.position);
      expect_same(other, one);
    }
  }

  std::mt19937 random_;
  MarkingUser on_;
  std::map<std::string, std::string> screens_;
};

TEST(MarkedSessions, LoseNoMarkAndShowEachAsItWasMadeOrSayWhatChanged) {
  const char* wanted = std::getenv("ORRERY_SCENARIOS");
  const unsigned count = wanted == nullptr ? 20 : leading_number<unsigned>(wanted);
  std::size_t unchanged = 0;
  for (unsigned seed = 1; seed <= count && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    unchanged += MarkedSession(seed).check();
  }
  RecordProperty("unchanged_marks", static_cast<int>(unchanged));
  EXPECT_GT(unchanged, 2 * count) << "marks that say nothing must be compared";
}

}  // namespace
}  // namespace orrery::gui
