// Tests that marks keep their screen through edits and files, and that a lecture plays them.
#include <cstdlib>
#include <iostream>
#include <map>
#include <random>
#include <regex>
#include <set>

#include "gui/scene/base/picture_svg.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/session/explainer.h"
#include "gui/session/figure/figure_run.h"
#include "gui/session/figure/slide_export.h"
#include "gui/session/layouts.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_scene.h"
#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"
#include "narration/step_context.h"
#include "script/console/debugger/mark_parts.h"
#include "script/scenario/line_list.h"
#include "script/scenario/scenario.h"
#include "sim/world_lookups.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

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
  std::vector<explain::WhyLink> links;
  std::ranges::copy_if(on.explainer().model().answer.links, std::back_inserter(links),
                       [&](const auto& one) { return on.explainer().model().is_of_this_run(one); });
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

TEST(Marks, OfAnAnswerKeepTheirWordsThroughAnEditThatChangesNothingThatTheyName) {
  MarkingUser on;
  on.type("cluster 3|settle|put z 1|crash n1|crash n2");
  on.execute("put a 1 --endpoints=n3");
  on.explainer().open();
  while (on.explainer().has_work()) on.explainer().advance();
  on.explainer().apply("why marks");
  const auto slides = [&] {
    std::vector<std::string> out;
    for (const script::TimelineMark& one : on.interpreter().marks().all()) {
      on.type("jump " + one.name);
      out.push_back(text("{} | {} | {}", one.title, on.headline(), one.note));
    }
    return out;
  };
  const std::vector<std::string> before = slides();
  ASSERT_GE(before.size(), 2U);
  on.type("scenario edit 3 put z 2");
  EXPECT_EQ(slides(), before);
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

TEST(Marks, KeepTheirCaptionWithEverySizeOfStep) {
  using enum scene::StepGranularity;
  for (const auto size :
       {Student, Storage, Engineer, Notable, Change, InLogs, InRevisions, InWatchers}) {
    MarkingUser on;
    on.type("cluster 3|settle|put a 1|watch a z|put b 2 &");
    on.narrator().set_detail(size);
    std::map<std::string, std::string> captions;
    for (int i = 0; i < 6 && on.stepper().step(); ++i)
      captions[on.marks().mark_here()] = on.headline();
    on.type("settle|scenario edit 3 put a 7");
    for (const auto& [name, caption] : captions) {
      on.type("jump " + name);
      EXPECT_EQ(on.headline(), caption) << static_cast<int>(size);
      EXPECT_EQ(on.mark(name).title, caption);
    }
  }
}

TEST(Marks, KeepTheirRecordAndRewordOnlyATitleThatOrreryWrote) {
  MarkingUser on;
  on.view = "revisions";
  on.type("cluster 3|settle|put a 1|put b 2|put b 3");
  on.select({.kind = scene::Ref::Kind::Revision, .member = 1, .number = 4, .text = "b"});
  on.type(
      "mark|mark|marks edit m2 --title=\"Mine, at revision 4.\"|scenario insert 4 put c 1|jump m1");
  EXPECT_EQ(on.selected().number, 5U);
  EXPECT_THAT(on.mark("m1").title, HasSubstr("b = 3 at revision 5"));
  EXPECT_EQ(on.mark("m1").title, on.headline());
  EXPECT_EQ(on.mark("m2").title, "Mine, at revision 4.");
}

TEST(Marks, SayThatTheirSelectionIsGoneAndShareNothingOfIt) {
  MarkingUser on;
  on.view = "revisions";
  on.type("cluster 3|settle|put private 1|put b 2");
  on.select({.kind = scene::Ref::Kind::Revision, .member = 1, .number = 2, .text = "private"});
  on.type("mark|scenario delete 3|jump m1");
  EXPECT_EQ(on.selected(), scene::Ref());
  EXPECT_THAT(on.mark("m1").warning(), HasSubstr("selected is gone"));
  EXPECT_THAT(on.files().share()->saved_text().value(), Not(HasSubstr("private")));
}

TEST(Marks, SaySoIfTheirMemberNoLongerHasWhatTheySelected) {
  MarkingUser on;
  on.view = "revisions";
  on.type("cluster 3|settle|put a 1|settle");
  on.select({.kind = scene::Ref::Kind::Revision, .member = 2, .number = 2, .text = "a"});
  on.type("put b 1|mark|scenario insert 3 crash n2");
  EXPECT_EQ(on.mark("m1").lost, "");
  EXPECT_THAT(on.mark("m1").warning(), HasSubstr("selected is gone"));
}

TEST(Marks, KeepTheirFactInACopyWithPseudonyms) {
  MarkingUser on;
  on.type("cluster 3|settle|put private 1|crash leader|run 3s");
  on.select({.kind = scene::Ref::Kind::Entry, .member = 1, .number = 6});
  const std::string caption = on.headline();
  on.type("mark");
  const auto shared = on.files().share_marks("svg", course::SharedData::None).value();
  EXPECT_THAT(shared.front().script().value(), Not(HasSubstr("private")));
  EXPECT_EQ(export_slides(shared, {.measurer = &scene::svg_measurer()})->front().texts.headline,
            caption);
}

TEST(Marks, TheAudienceSeesNoNoticeOfAnEditButIsToldOfAFactThatIsGone) {
  MarkingUser on;
  on.type("cluster 3|settle|put a 1|mark A put|crash n2|mark A crash|run 1s");
  on.type("scenario insert 3 put z 0|scenario delete 5");
  on.console.clear();
  on.presenter().apply("marks start");
  EXPECT_THAT(on.slide() + on.console, Not(HasSubstr("was added")));
  EXPECT_THAT(on.slide(), HasSubstr("c1 receives OK"));
  on.type("marks edit m1 --caption=hide");
  EXPECT_THAT(on.slide(), Not(HasSubstr("c1 receives OK")));
  on.page_down();
  EXPECT_THAT(on.slide(), HasSubstr("no longer happens here: n2 crashes"));
  EXPECT_THAT(on.slide(), Not(HasSubstr("was deleted")));
  const auto accepts = [&] {
    return std::ranges::contains(on.marks().choices(), "marks accept", &scene::Choice::command);
  };
  EXPECT_TRUE(accepts());
  on.type("marks accept");
  EXPECT_FALSE(accepts());
}

TEST(Marks, WhateverIsTriedInALectureLeavesTheLessonAsItWas) {
  for (const char* slide : {"m1", "m2"}) {
    for (const char* tried :
         {"del a", "continue", "step 3", "step notable", "run 1s", "when committed crash n1",
          "repeat 2 put k v", "scenario insert 3 put z 0", "scenario delete 3"}) {
      SCOPED_TRACE(text("{} at {}", tried, slide));
      MarkingUser on;
      on.type("cluster 3|settle|put a 1|mark The first|put b 2|mark The last");
      const std::string lesson = on.scenario_panels().script();
      const auto marks = on.interpreter().marks().all();
      on.presenter().apply("marks start");
      on.presenter().apply(text("marks go {}", slide));
      const std::string shown = on.slide();
      on.presenter().apply("marks try");
      on.type(tried);
      on.presenter().apply("marks previous");
      EXPECT_EQ(on.branch().name, "main");
      EXPECT_EQ(on.scenario_panels().script(), lesson);
      EXPECT_EQ(on.interpreter().marks().all(), marks);
      EXPECT_EQ(on.slide(), shown);
    }
  }
}

TEST(Marks, AReloadOnASlideShowsThatSlide) {
  MarkingUser on;
  on.view = "revisions";
  on.type("cluster 3|settle|mark The start|put a 1|get a");
  on.select({.kind = scene::Ref::Kind::Revision, .member = 1, .number = 2, .text = "a"});
  on.type("mark The read|mark The same moment|put b 2|mark The end");
  on.presenter().apply("marks start");
  // The browser's draft of a run has no view, but a link and a file have.
  for (const auto& [name, is_draft] : {std::pair("m2", true), {"m3", false}}) {
    on.presenter().apply(text("marks go {}", name));
    const std::string saved = is_draft ? on.files().draft(on.document().id, SIZE_MAX).value()
                                       : on.files().share()->saved_text().value();
    MarkingUser again;
    again.presenter().apply("marks start");
    ASSERT_TRUE(again.files().open({again.write("a.orrery", saved)}));
    EXPECT_EQ(again.slide(), on.slide());
    EXPECT_EQ(again.selected(), on.selected());
  }
}

TEST(Marks, APhoneCanTurnTheSlides) {
  MarkingUser on;
  on.type("cluster 3|settle|mark A leader|put a 1|mark A put");
  on.presenter().apply("marks start");
  for (const int percent : {100, 150, 200}) {
    scene::Scene scene = panel_scene(on, {.visible = {0, 0, 390, 0.36 * percent}});
    scene.metrics.percent = percent;
    std::vector<std::string> actions;
    double left = 0;
    for (const scene::Item& item : on.presenter().draw_row(scene).items) {
      EXPECT_GE(item.area.left(), std::exchange(left, item.area.right())) << item.name;
      EXPECT_GE(item.area.width(), 24) << item.name;
      actions.push_back(item.view_action);
    }
    EXPECT_LE(left, 390);
    EXPECT_THAT(actions, ::testing::IsSupersetOf({"marks previous", "marks next", "marks leave"}));
  }
}

TEST(Marks, AnEditLeavesTheWordsOfOtherRowsAndAMarksRowHasItsActions) {
  MarkingUser on;
  on.type("cluster 3|settle|watch a|put a 1 &");
  for (int i = 0; i < 12; ++i) {
    on.stepper().step();
    on.marks().mark_here();
  }
  const auto wordings = [&] {
    on.scenario_panels().script();
    const scene::ScenarioModel& model = on.scenario_panels().lines_model();
    std::vector<std::string> out(model.rows.size());
    for (std::size_t i = 0; i < out.size(); ++i) out[i] = model.row(i).wording;
    return out;
  };
  std::vector<std::string> before = wordings();
  on.type("scenario insert 3 get z|scenario delete 3");
  EXPECT_EQ(wordings(), before);
  const std::uint64_t row = on.scenario_panels().lines_model().rows.back().id;
  EXPECT_EQ(on.marks().choices_of(text("scenario line line=@{} top=1", row)).at(0).command,
            "jump m12");
}

TEST(Marks, AFigureHandsOverNoMarkOfItsOwn) {
  FigureRun figure;
  for (const char* line : {"cluster 3", "settle", "mark begin", "put a 1"})
    ASSERT_TRUE(figure.execute({"figure", 1, line}));
  EXPECT_THAT(figure.saved_text().value(), Not(HasSubstr("begin")));
}

// Each generated put, get, watch and lease has a tag of its own, such as "T17", which it keeps when its line is
// changed. The tags that a caption or a selection leads to say whom it is about, without any of the code under test.
using RequestTags = std::set<std::string>;

RequestTags tags_in(std::string_view bytes) {
  static const std::regex tag("T[0-9]+_");
  RequestTags out;
  for (std::cregex_iterator at(bytes.begin(), bytes.end(), tag), end; at != end; ++at)
    out.insert(at->str());
  return out;
}

RequestTags tags_of_entry(const server::VolatileState& memory, std::uint64_t index) {
  const raft::Log& log = memory.raft.log();
  if (Index(index) < log.first_index() || Index(index) > log.last_index()) return {};
  return tags_in(log.at(Index(index)).data.view());
}

// What a mark showed.
struct MarkedScreen {
  std::string picture;
  std::string kind;
  RequestTags tags;
  std::string selection;
};

std::string selection_of(const sim::World& world, const scene::Ref& ref) {
  using enum scene::Ref::Kind;
  std::string out = text("{} on n{}:", static_cast<int>(ref.kind), ref.member);
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  if (memory == nullptr) return out + (ref.kind == Message ? ref.text.substr(0, 6) : "");
  RequestTags tags;
  if (ref.kind == Entry) tags = tags_of_entry(*memory, ref.number);
  if (ref.kind == Revision) {
    for (const auto& one :
         scene::changes_of(memory->backend, static_cast<std::int64_t>(ref.number), 9))
      tags.merge(one.key.view() == ref.text ? tags_in(one.value.view()) : RequestTags());
  }
  for (const auto& [key, watcher] : memory->watches.watchers()) {
    if (ref.kind == Watcher && watch::to_text(key) == ref.text)
      tags = tags_in(watcher.range_end.view());
  }
  if (ref.kind == Lease)
    tags = {
        std::to_string(memory->lessor.find(LeaseId(static_cast<std::int64_t>(ref.number)))->ttl)};
  return out + joined({tags.begin(), tags.end()}, " ");
}

MarkedScreen marked_screen(MarkingUser& on, std::string picture) {
  const CursorNarration& caption = on.cursor_narration();
  const narration::Sentence& sentence = caption.telling.sentence;
  const sim::World world = sim::Timeline(on.timeline()).world_at(caption.position);
  MarkedScreen out{std::move(picture), std::string(sentence.kind), tags_in(sentence.text),
                   selection_of(on.world(), on.selected())};
  if (caption.position > 0) {
    const sim::World before = sim::Timeline(on.timeline()).world_at(caption.position - 1);
    const sim::Action action = on.timeline().action_before(caption.position);
    const narration::StepScene step(before, action, world);
    if (const auto* answer = step.arrived<server::WatchAnswer>()) {
      for (const auto& event : answer->response.events)
        out.tags.merge(tags_in(event.kv.value.view()));
    }
    // The same get may read the value of another put.
    if (sentence.kind == "hears-value")
      out.tags =
          tags_in(step.client_is->calls().find(step.arrived<server::CallAnswer>()->call)->line);
  }
  const narration::About& about = sentence.about;
  const auto* memory = sim::find_running(world, about.members.empty() ? 0 : about.members.front());
  for (std::uint64_t at = about.first_entry.value();
       memory != nullptr && at != 0 && at <= about.last_entry.value(); ++at)
    out.tags.merge(tags_of_entry(*memory, at));
  return out;
}

struct MarkCounts {
  std::size_t unchanged = 0;
  std::size_t moved = 0;
  std::size_t moved_selections = 0;
  std::size_t gone = 0;
};

// Plays one random session, and remembers what each mark showed.
class MarkedSession {
 public:
  explicit MarkedSession(unsigned seed) : random_(seed) {
    on_.type(
        text("cluster 3 --seed {}|settle|watch /k --prefix &|settle|put /k0 {}", seed, new_tag()));
    for (int turn = 0; turn < 26; ++turn) take_turn();
    add_mark();
  }

  void check(MarkCounts& counts) {
    on_.type("save " + on_.path("a.orrery") + "|save " + on_.path("a.crank"));
    const auto all = on_.interpreter().marks().all();
    std::vector<script::TimelineMark> in_script = all;
    std::erase_if(in_script, [&](const auto& one) {
      return !script::is_on_current_branch(on_.timeline(), one);
    });
    EXPECT_EQ(all.size(), screens_.size());
    for (const auto& one : all) {
      expect_same(on_, one);
      const bool has_moved = one.lost.empty() && !one.changed.empty();
      counts.unchanged += one.warning().empty() ? 1U : 0U;
      counts.moved += has_moved ? 1U : 0U;
      counts.moved_selections +=
          has_moved && on_.selected().kind > scene::Ref::Kind::Member ? 1U : 0U;
      counts.gone += one.lost.empty() ? 0U : 1U;
    }
    expect_in_file("a.orrery", all, false);
    expect_in_file("a.crank", in_script, true);
  }

 private:
  std::size_t below(std::size_t count) { return random_() % count; }
  std::string new_tag() { return text("T{}_", ++tags_); }

  std::string random_pause() {
    const std::size_t member = 1 + below(3);
    return below(2) == 0 ? text("crash n{} for 300ms", member) : text("run {}ms", 50 + below(400));
  }

  std::string random_line() {
    const std::size_t key = below(3);
    switch (below(12)) {
      case 0: return text("del /k{}", key);
      case 1: return text("get /k{} /k{}T{}_", key, key, 1000 + ++reads_);
      case 2:
      case 3:
      case 4: return text("put /k{} {} &", key, new_tag());
      case 5:
      case 6: return random_pause();
      case 7: return text("watch /k /z{} &", new_tag());
      case 8: return text("lease grant {}", 100 + ++tags_);
      default: return text("put /k{} {}", key, new_tag());
    }
  }

  // Anything that the user could click in the view.
  void select_something() {
    on_.select({});
    const ShownView view = on_.shown();
    const scene::Scene scene =
        panel_scene(on_, {.name = view.name, .visible = {0, 0, 800, 420}, .member = view.member});
    std::vector<scene::Ref> refs(1);
    for (const scene::Item& item : scene::picture_row(view.name).draw(on_, scene).items) {
      if (item.ref.kind != scene::Ref::Kind::Nothing && !on_.is_outdated(item.ref))
        refs.push_back(item.ref);
    }
    on_.select(refs[below(refs.size())]);
  }

  void add_mark() {
    on_.view = below(8) == 0 ? "leases" : kPreviewedViews[below(kPreviewedViews.size())];
    select_something();
    MarkedScreen screen = marked_screen(on_, on_.screen(on_.shown()));
    screens_[on_.marks().mark_here()] = std::move(screen);
  }

  void edit() {
    on_.session().scenario().follow(on_.interpreter());
    const scenario::UserLines lines = scenario::without_asides(on_.session().scenario().lines());
    if (lines.size() < 4) return;
    const std::size_t number = 3 + below(lines.size() - 2);
    const scenario::UserLine& line = lines[number - 1];
    const std::size_t kind = below(8);
    if (kind == 0) {
      on_.execute(text("scenario delete {}", number));
    } else if (kind == 1) {
      const std::size_t to = 3 + below(lines.size() - 2);
      on_.execute(text("scenario move {} {}", number, to));
    } else if (kind < 5 && line.text.starts_with("put")) {
      on_.execute(text("scenario edit {} put /k{} new{}", number, below(3),
                       line.text.substr(line.text.find('T'))));
    } else if (kind < 4 && line.kind != scenario::UserLine::Kind::Request) {
      on_.execute(text("scenario edit {} {}", number, random_pause()));
    } else {
      on_.execute(text("scenario insert {} {}", number, random_line()));
    }
  }

  void reload() {
    const std::string file = on_.path(text("{}.orrery", ++tags_));
    on_.type("save " + file + "|load " + file);
  }

  void take_turn() {
    constexpr std::size_t kSizes = std::to_underlying(scene::StepGranularity::InTree) + 1;
    const std::size_t kind = below(20);
    if (kind < 5) on_.execute(text("jump {}", on_.branch().length()));
    if (kind < 6) on_.execute(random_line());
    on_.narrator().set_detail(static_cast<scene::StepGranularity>(below(kSizes)));
    for (std::size_t i = below(5); kind >= 4 && kind <= 7 && i > 0; --i) on_.stepper().step();
    for (std::size_t i = 1 + below(4); (kind == 8 || kind == 9) && i > 0; --i) on_.stepper().back();
    if (kind >= 3 && kind <= 10) add_mark();
    if (kind >= 11 && kind <= 14) edit();
    if (kind == 15) on_.execute("scenario undo");
    if (kind == 16) on_.execute("scenario redo");
    if (kind == 17) reload();
    if (kind >= 18) on_.execute("switch " + on_.branches()[below(on_.branches().size())].name);
  }

  void expect_same(MarkingUser& user, const script::TimelineMark& mark) {
    const MarkedScreen& first = screens_.at(mark.name);
    const MarkedScreen now = marked_screen(user, user.screen_at(mark.name));
    const std::string caption = first.picture.substr(0, first.picture.find('\n'));
    SCOPED_TRACE(text("{} at {}\nwas: {}\nis: {}", script::mark_command(mark), mark.position,
                      caption, user.headline()));
    if (!mark.lost.empty()) {
      EXPECT_THAT(user.headline(), HasSubstr("no longer happens"));
      return;
    }
    if (!mark.changed.contains("selected is gone")) {
      EXPECT_EQ(now.selection, first.selection);
    }
    if (!script::hides_caption(mark.screen)) {
      EXPECT_EQ(mark.title, user.headline());
    }
    if (!script::part_named(mark.screen.about, "state")) expect_same_fact(first, now);
    if (!mark.changed.empty()) return;
    ASSERT_EQ(user.headline(), caption);
    const auto at = static_cast<std::size_t>(std::ranges::mismatch(now.picture, first.picture).in1 -
                                             now.picture.begin());
    const std::size_t line = now.picture.rfind('\n', at - 1);
    EXPECT_TRUE(now.picture == first.picture)
        << now.picture.substr(line, 300) << "\nwas:" << first.picture.substr(line, 300);
  }

  // A batch may have gained or lost other requests.
  static void expect_same_fact(const MarkedScreen& first, const MarkedScreen& now) {
    EXPECT_EQ(now.kind, first.kind);
    const bool shares_one = std::ranges::find_first_of(now.tags, first.tags) != now.tags.end();
    EXPECT_TRUE(shares_one || first.tags.empty())
        << ::testing::PrintToString(std::pair(first.tags, now.tags));
  }

  void expect_in_file(const char* file, const std::vector<script::TimelineMark>& marks,
                      bool is_script) {
    SCOPED_TRACE(file);
    MarkingUser other;
    ASSERT_TRUE(other.files().open({on_.path(file)}));
    while (other.lab_player().continue_lab()) {
    }
    for (const script::TimelineMark& one : marks) {
      script::TimelineMark opened = other.mark(one.name);
      if (is_script) opened.changed = one.changed;
      EXPECT_EQ(script::mark_command(opened), script::mark_command(one));
      EXPECT_EQ(opened.position, one.position);
      expect_same(other, one);
    }
  }

  std::mt19937 random_;
  MarkingUser on_;
  int tags_ = 0;
  int reads_ = 0;
  std::map<std::string, MarkedScreen> screens_;
};

TEST(MarkedSessions, EachMarkKeepsItsFactCaptionAndSelectionOrSaysThatItsFactIsGone) {
  const auto number_in = [](const char* variable, unsigned otherwise) {
    const char* wanted = std::getenv(variable);
    return wanted == nullptr ? otherwise : leading_number<unsigned>(wanted);
  };
  const unsigned first = number_in("ORRERY_FIRST_SEED", 1);
  const unsigned count = number_in("ORRERY_SCENARIOS", 8);
  MarkCounts counts;
  for (unsigned seed = first; seed < first + count; ++seed) {
    SCOPED_TRACE(text("seed {}", seed));
    MarkedSession(seed).check(counts);
  }
  std::cout << text(
      "{} marks are unchanged, {} have moved ({} with a selected thing), {} are gone\n",
      counts.unchanged, counts.moved, counts.moved_selections, counts.gone);
  EXPECT_GT(counts.unchanged, 2 * count) << "marks that say nothing must be compared";
  EXPECT_GT(counts.moved, 2 * counts.gone) << "to call every mark gone would be no success";
}

}  // namespace
}  // namespace orrery::gui
