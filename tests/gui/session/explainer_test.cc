// Tests Why?, What if? and side by side as both front ends drive them: by the items of their pictures.
#include "gui/session/explainer.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "course/bug_catalog/museum_scripts.h"
#include "gui/scene/base/evidence_marks.h"
#include "gui/scene/queries/member_status.h"
#include "gui/scene/queries/search_by_name.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/scene/why/why_view.h"
#include "gui/session/figure/slide_export.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

class WhyInTheWindow : public ::testing::Test {
 protected:
  Explainer& why() { return on_.explainer(); }

  void open_bug(std::string_view issue) {
    ASSERT_TRUE(on_.files().open({bug_catalog::find_museum_script(issue).value()}));
    on_.files().play_to_harm();
  }

  // n3 is the example's leader.
  void time_out_a_put() {
    on_.files().explore();
    on_.type("partition n3");
    on_.execute("put /registry/nodes/node-1 v9 --endpoints=n3");
  }

  void finish() {
    while (on_.run_deferred() || why().has_work()) why().advance();
  }

  void ask() {
    finish();
    why().open();
    finish();
  }

  scene::Picture draw(std::string_view panel, scene::Size size = {1000, 900}) {
    scene::Scene scene{.now = on_.world(),
                       .before = on_.base(),
                       .selected = on_.selected(),
                       .member = on_.view_members().member_for(scene::MemberTopic::Store),
                       .evidence = on_.cursor_narration().evidence,
                       .viewport_size = size,
                       .view = view_,
                       .steps = &on_.steps()};
    why().complete(scene, panel);
    if (panel == kWhyPanel) return scene::draw_why(scene);
    if (panel == "source") return source_.draw(panel, on_.interpreter(), on_.runs(), scene);
    return scene::picture_row(panel).draw(on_, scene);
  }

  std::string shown(std::string_view panel) { return draw(panel).text_twin(); }

  void click(std::string_view panel, std::string_view words) {
    for (const scene::Item& item : draw(panel).items) {
      if (item.name.find(words) == std::string::npos) continue;
      if (item.view_action.empty() && !item.is_button) {
        if (item.ref.kind == scene::Ref::Kind::Nothing) continue;
        return on_.select(item.ref);
      }
      on_.execute(item.is_button ? item.command : why().apply(item.view_action));
      return;
    }
    ADD_FAILURE() << "no " << words << " in:\n" << shown(panel);
  }

  HeadlessController on_;
  scene::ViewState view_;
  scene::SourceWorkspace source_;
};

TEST_F(WhyInTheWindow, Bug19179NamesTheCrashAndLeadsToTheFaultyLineBesideTheFixedRun) {
  open_bug("19179");
  const std::string run = contents_of(on_);
  ask();
  EXPECT_EQ(contents_of(on_), run) << "the tests replay a copy";
  EXPECT_THAT(shown("why"), ContainsRegex("Trigger[^\n]*crash[^\n]*Tested: without"));

  click("why", "Faulty line");

  EXPECT_EQ(on_.cursor_narration().telling.sentence.text,
            scene::with_quotes(why().model().chosen_link()->sentence));
  EXPECT_THAT(on_.narrator().headline_source().text, HasSubstr("restore_index.cc"));
  EXPECT_THAT(why().featured_panels(), ElementsAre("compare", "source"));
  EXPECT_THAT(shown("source"),
              ContainsRegex("Tombstone\\)\\) return;[^\n]*; shown\n(.|\n)*restore_index.cc:[0-9]+ "
                            "is the bug: [^\n]*k1"));
  EXPECT_THAT(shown("compare"), ContainsRegex("With the fix: [^\n]*k1[^\n]*; differs"));
  EXPECT_EQ(on_.branches().size(), 1U);
}

struct ChosenFactCase {
  const char* lines;
  const char* question;
  const char* kind;
  const char* view;
  const char* shown;  // a pattern for the view's text, in which @ is the mark of a named item
};

class ChosenFact : public WhyInTheWindow, public ::testing::WithParamInterface<ChosenFactCase> {};

TEST_P(ChosenFact, IsMarkedInTheViewThatDrawsItsComparison) {
  const ChosenFactCase& given = GetParam();
  on_.type("until leader != none|settle");
  for (const std::string_view line : split_fields(given.lines, "|")) on_.execute(std::string(line));
  on_.select({.kind = scene::Ref::Kind::Request, .text = "r1"});
  why().apply(text("why words {}", given.question));
  finish();
  const std::vector<explain::WhyLink>& links = why().model().answer.links;
  const auto link = std::ranges::find(links, std::string_view(given.kind),
                                      [](const explain::WhyLink& one) { return one.fact.id.kind; });
  ASSERT_NE(link, links.end()) << shown("why");

  on_.execute(why().apply(text("why link {}", link - links.begin() + 1)));
  finish();

  const LayoutCover cover =
      cover_layout(on_, *find_layout("overview")->layout, {}, why().featured_panels());
  std::vector<std::string> panels;
  for_each_panel(cover.root.value(), {1366, 560},
                 [&](const std::string& name, scene::Size /*size*/) { panels.push_back(name); });
  EXPECT_THAT(panels, ::testing::Contains(given.view));
  std::string pattern = given.shown;
  if (pattern.ends_with('@'))
    pattern.replace(pattern.size() - 1, 1, text("[^\n]*{}", scene::kNamedSuffix));
  EXPECT_THAT(draw_panel(on_, given.view, {320, 520}).text_twin(), ContainsRegex(pattern));
}

constexpr auto kChosenFactCases = std::to_array<ChosenFactCase>({
    {"disk n1 slow 6s|crash n2|put color blue --endpoints=n3", "request", "wait-quorum",
     "raft-logs", "n3 index 5@"},
    {"disk n1 slow 6s|crash n2|put color blue --endpoints=n3", "request", "wait-quorum",
     "raft-logs", "on 1 of 3 disks"},
    {"lease grant 4|lease keep-alive L1 --endpoints=n1|partition n1 for 9s|run 7s", "L1",
     "lease-ran-out", "leases", "L1@"},
    {"lease grant 4|lease keep-alive L1 --endpoints=n1|partition n1 for 9s|run 7s", "L1",
     "wait-peer", "request-trace", "keep-alive"},
    {"as c2: watch a --endpoints=n1|crash n1 for 3s|put a 2 --endpoints=n3|put a 3 "
     "--endpoints=n3|compact 3 --endpoints=n3|run 6s",
     "w1", "watch-compacted", "watchers", "w1@"},
    {"repeat 60 put k% v|put z 1|partition n2|put z 2 --endpoints=n3|get z --consistency=s "
     "--endpoints=n2",
     "request", "served-stale", "revisions", "z at revision 62@"},
    {"put a 1|repeat 60 put k% v|compact 30|get a --rev=2", "request", "revision-compacted",
     "revisions", "30@"},
    {R"(put a 1|txn if value("a") = "2" then put b 1)", "request", "compare-false", "transaction",
     "if value[^\n]*touched"},
    {"user add root:pw|user grant-role root root|user add u:pw|auth enable|put a 1 --user=u:pw",
     "request", "denied-no-role", "auth", "@"},
    {"hold n1 apply|repeat 60 put k% v --endpoints=n3|get a --endpoints=n1", "request",
     "wait-catch-up", "raft-logs", "n1 index 64@"},
});
INSTANTIATE_TEST_SUITE_P(Answers, ChosenFact, ::testing::ValuesIn(kChosenFactCases));

TEST_F(WhyInTheWindow, AChosenFactCanBeOpenedAndTheAnswerComesBack) {
  on_.type("settle|crash n3|put a 1 --endpoints=n1");
  ask();
  const std::string question = why().model().answer.question.text;
  click("why", "becomes the leader");

  click("why", "What led to this?");
  finish();

  EXPECT_THAT(why().model().answer.question.text, HasSubstr("replace n3 as the leader"));
  click("why", "Back to the previous answer");
  finish();
  EXPECT_EQ(why().model().answer.question.text, question);
  EXPECT_TRUE(on_.timeline().at_tip());
}

TEST_F(WhyInTheWindow, ALaneOfThePictureFollowsTheRoleOfItsMember) {
  on_.type("settle|crash n3|put a 1 --endpoints=n1");
  ask();

  EXPECT_THAT(shown("why"),
              AllOf(HasSubstr("n3: leader, then down"), HasSubstr("n1: follower, then leader")));
}

TEST_F(WhyInTheWindow, AKeptAnswerHasNoMarkOfTheOtherRunAndItsReportHasThePicture) {
  on_.type("settle|crash n3|put a 1 --endpoints=n1");
  ask();
  why().apply("why marks");

  const auto shared = on_.files().share_marks("report", course::SharedData::All);
  const std::vector<ExportedFile> files = export_report(shared.value().front()).value();

  EXPECT_THAT(files.front().text,
              AllOf(HasSubstr("](why.svg)"), Not(HasSubstr("In the other run"))));
  EXPECT_EQ(files.back().name, "why.svg");
  EXPECT_THAT(files.back().text, HasSubstr("This run"));
}

TEST_F(WhyInTheWindow, SwitchingToTheFixedRunStaysAtTheStepThatItsSideShowed) {
  open_bug("19179");
  ask();
  click("why", "Faulty line");
  const std::string sides = shown("compare");
  ASSERT_THAT(shown("source"), HasSubstr("row.revision.main 7"));
  click("compare", "Switch to this run");
  EXPECT_THAT(shown("source"), HasSubstr("row.revision.main 7"))
      << "the line also runs for other rows";
  EXPECT_THAT(on_.branch().name, HasSubstr("fixed"));
  EXPECT_THAT(sides, HasSubstr(text("With the fix, step {}", on_.position())));
}

TEST_F(WhyInTheWindow, SwitchingToTheFixedRunKeepsTheBlamedCodeInSource) {
  for (const char* issue : {"19179", "11651"}) {
    open_bug(issue);
    ask();
    click("why", "Faulty line");
    const std::string& path = why().model().chosen_link()->file;
    const std::string file = path.substr(path.rfind('/') + 1);
    ASSERT_THAT(shown("source"), HasSubstr(file));
    click("compare", "Switch to this run");
    finish();
    EXPECT_THAT(shown("source"), HasSubstr(file)) << issue;
  }
}

TEST_F(WhyInTheWindow, NoLinkIsCutInAWindowOf1440By900AndTheHarmIsAtMostOnePageAway) {
  for (const char* issue : {"19179", "11651"}) {
    open_bug(issue);
    ask();
    view_ = {};
    const scene::Picture picture = draw("why", {415, 615});
    // The seven links of #11651 need more than the panel's height.
    if (std::string_view(issue) == "11651")
      scene::apply_view_action(view_, picture.gestures.at("page-down"));
    EXPECT_THAT(draw("why", {415, 615}).text_twin(), HasSubstr("Harm, step")) << issue;
    const scene::Metrics metrics;
    for (const scene::Shape& shape : picture.shapes) {
      EXPECT_THAT(shape.text, Not(HasSubstr("`")));
      EXPECT_LE(metrics.measurer->width(shape.text, shape.face), shape.at.normalized().width() + 1)
          << "cut: " << shape.text;
    }
  }
}

TEST_F(WhyInTheWindow, Bug11651OpensAtItsHarmAndWhyMarksItsLine) {
  open_bug("11651");
  EXPECT_EQ(on_.cursor_narration().telling.sentence.tone, narration::Tone::Lost);
  const std::size_t opened_at = on_.position();
  ask();
  EXPECT_EQ(why().model().answer.links.back().step, opened_at);
  EXPECT_THAT(shown("why"), ContainsRegex("Trigger[^\n]*n3"));

  click("why", "Faulty line");

  EXPECT_THAT(shown("source"), ContainsRegex("consistent_index.cc:[0-9]+ is the bug"));
  EXPECT_THAT(shown("source"), HasSubstr("etcd #11651"));
}

TEST_F(WhyInTheWindow, AViolationBetweenTwoMembersShowsTheDamagedOne) {
  open_bug("11651");
  ask();

  click("why", "n1 and n3 have applied the same entries");

  EXPECT_EQ(on_.view_members().member_for(scene::MemberTopic::Store), 3U);
  EXPECT_EQ(scene::divergence_of(on_.world(), 1), "");
  EXPECT_EQ(scene::divergence_of(on_.world(), 3), "auth revision 7, not 6");
}

TEST_F(WhyInTheWindow, TheChosenLinkIsWrittenOutInASmallPanel) {
  open_bug("11651");
  ask();

  click("why", "n1 and n3 have applied the same entries");

  // A text that is wider than its rectangle is painted with an ellipsis.
  const std::string sentence = why().model().chosen_link()->sentence;
  std::string written;
  for (const scene::Shape& shape : draw("why", {415, 615}).shapes) {
    EXPECT_NE(shape.text, sentence);
    written += shape.text + " ";
  }
  EXPECT_THAT(written, HasSubstr(sentence));
}

TEST_F(WhyInTheWindow, SearchingForAnIssueNumberFindsTheLineOfItsBug) {
  for (const char* query : {"11651", "#11651"}) {
    ASSERT_FALSE(scene::find_bug_lines(query).empty()) << query;
    EXPECT_THAT(scene::find_bug_lines(query).front().label, HasSubstr("consistent_index.cc"));
  }
  EXPECT_TRUE(scene::find_bug_lines("12").empty());
  source_.apply("source", "lookup 19179", on_.interpreter(), on_.runs());
  EXPECT_THAT(shown("source"), ContainsRegex("restore_index.cc:[0-9]+ is the bug\n"));
}

TEST_F(WhyInTheWindow, TypedWordsAreAnsweredWithTheirReadingAndTheAnswerStays) {
  time_out_a_put();
  ask();
  ASSERT_EQ(draw("why").fields.size(), 1U);
  why().apply(draw("why").fields[0].verb + " why did my put time out");
  finish();
  EXPECT_THAT(shown("why"), HasSubstr("Understood as \"why "));
  EXPECT_THAT(why().model().answer.question.text, HasSubstr("put"));
  EXPECT_EQ(draw("why").fields[0].text, "why did my put time out");

  const std::string question = why().model().answer.question.text;
  on_.execute("back");
  finish();
  EXPECT_EQ(why().model().answer.question.text, question);
}

TEST_F(WhyInTheWindow, TheRunsQuestionsAreFilteredAsTheUserTypes) {
  time_out_a_put();
  ask();
  const std::string answer = shown("why");
  const std::string verb = draw("why").fields.at(0).draft_verb;
  why().apply(verb + " put");
  EXPECT_THAT(shown("why"), HasSubstr("fail with \"context deadline exceeded\""));
  EXPECT_THAT(shown("why"), Not(HasSubstr("backend file")));
  click("why", "Back to the answer");
  EXPECT_EQ(shown("why"), answer);

  why().apply(verb + " database size");
  click("why", "backend file");
  finish();
  EXPECT_TRUE(holds_alternative<explain::FileSizeTopic>(why().model().answer.question.topic));
  EXPECT_EQ(draw("why").fields.at(0).text, "database size");
}

TEST_F(WhyInTheWindow, TheMarginFollowsTheWholeAnswer) {
  on_.type("cluster 3|settle|disk n1 slow 6s|crash n2");
  on_.execute("put color blue --endpoints=n3");
  why().apply("why words request");
  while (!why().model().answer.is_complete) why().advance();
  EXPECT_EQ(why().model().tests, scene::WhyModel::Tests::Done);
  EXPECT_TRUE(why().model().answer.margins.empty());
  finish();
  EXPECT_THAT(shown("why"), HasSubstr("Margin: the scenario survives"));
}

TEST_F(WhyInTheWindow, WordsThatFitNothingOfferTheRunsQuestions) {
  time_out_a_put();
  why().apply("why words purple elephants");
  EXPECT_THAT(shown("why"), HasSubstr("This run can answer"));
  click("why", "Why ");
  finish();
  EXPECT_EQ(why().model().problem, "");
  EXPECT_FALSE(why().model().answer.links.empty());
}

TEST_F(WhyInTheWindow, AnItemsQuestionsOpenTheirAnswers) {
  time_out_a_put();
  using Kind = scene::Ref::Kind;
  for (const scene::Ref& item :
       {scene::Ref{.kind = Kind::Member, .member = 3},
        scene::Ref{.kind = Kind::Entry, .member = 3, .number = 6},
        scene::Ref{.kind = Kind::Revision, .member = 1, .text = "/registry/nodes/node-1"},
        scene::Ref{.kind = Kind::Watcher, .member = 1, .text = "s1/0"}}) {
    const std::vector<scene::Choice> questions = why().questions_for(item);
    ASSERT_FALSE(questions.empty()) << item.text << item.number;
    for (const scene::Choice& one : questions) {
      why().apply(one.look);
      EXPECT_EQ(why().model().problem, "") << one.look;
      EXPECT_THAT(one.label, ::testing::StartsWith("Why "));
    }
  }
}

TEST_F(WhyInTheWindow, TheHeadlinesButtonIgnoresTheSelection) {
  time_out_a_put();
  ask();
  const std::string of_headline = why().model().answer.question.text;
  on_.select({.kind = scene::Ref::Kind::Entry, .member = 1, .number = 6});
  ask();
  ASSERT_NE(why().model().answer.question.text, of_headline);
  why().apply("why headline");
  EXPECT_EQ(why().model().answer.question.text, of_headline);
}

TEST_F(WhyInTheWindow, TheHeadlinesButtonAsksAboutTheBannerIfTheStepEndsNothing) {
  on_.type("cluster 3 --bug mvcc_restore_ignores_lone_tombstone|put a 1|put k v1|del k");
  on_.type("compact 4 --batch-limit=1 --crash=n3 --at=compactBeforeSetFinishedCompact");
  on_.type("restart n3|run 3s|watch k --rev=4 --endpoints=n3|run 1s");
  finish();
  why().apply("why headline");
  EXPECT_TRUE(why().explains_violation());
  click("why", "Ask about this step instead");
  EXPECT_FALSE(why().explains_violation());
}

TEST_F(WhyInTheWindow, SideBySideListsAFailureBelowTheFaultThatStruckMeanwhile) {
  on_.type("cluster 3|settle|when n1:received partition n1|put a 1 --endpoints=n1");
  ask();
  click("why", ": The put succeeds");
  EXPECT_THAT(shown("compare"),
              ContainsRegex("This run: partition n1(.|\n)*This run: [^\n]*fails"));
}

TEST_F(WhyInTheWindow, ARemedyOpensSideBySideStaysThereAndBecomesABranch) {
  on_.files().explore();
  for (const char* line : {"cluster 3 --as v3.4", "until leader == n3 within 5s", "put a 1",
                           "partition n1", "run 6s", "heal", "run 3s"})
    on_.type(line);
  why().apply("why words leader");
  finish();
  EXPECT_THAT(shown("why"), HasSubstr("Setting: Pre-vote is off"));

  click("why", "--pre-vote prevents");
  EXPECT_THAT(why().featured_panels(), ElementsAre("compare"));
  EXPECT_THAT(shown("compare"), HasSubstr("--pre-vote"));
  click("why", "1. ");
  EXPECT_THAT(shown("why"), ContainsRegex("--pre-vote prevents[^\n]*\\(shown\\)"));
  EXPECT_EQ(on_.branches().size(), 1U);

  on_.execute(std::string(why().model().shown_remedy));
  EXPECT_EQ(on_.branches().size(), 2U);
}

TEST_F(WhyInTheWindow, ASelectedWatcherIsTheTopicAndItsSilenceLeadsToThePartition) {
  time_out_a_put();
  on_.type("watch /registry/nodes/node-1 --endpoints=n3 --require-leader=false &|run 100ms");
  on_.type("put /registry/nodes/node-1 v12 --endpoints=n2");
  click("events", "watch /registry/nodes/node-1");
  ask();
  EXPECT_TRUE(holds_alternative<explain::WatchTopic>(why().model().answer.question.topic));
  EXPECT_THAT(shown("why"), HasSubstr("Without \"partition n3\""));
  click("why", "Show the details");
  EXPECT_THAT(shown("why"), ContainsRegex("Trigger[^\n]*partition[^\n]*Tested: without"));
}

TEST_F(WhyInTheWindow, WhatIfLeadsWithTheChangedOutcomeAndShowsThePutOnBothSides) {
  time_out_a_put();
  ask();

  click("why", "Show the details");
  click("why", "What if");

  const scene::Picture sides = draw("compare");
  EXPECT_THAT(sides.items.front().name, ContainsRegex("^Without \"partition n3\".*put.*succeeds"));
  EXPECT_THAT(sides.text_twin(), ContainsRegex("This run: [^\n]*v9[^\n]*fails[^\n]*; differs"));
  EXPECT_THAT(sides.text_twin(), ContainsRegex("partition[^\n]*: [^\n]*v9[^\n]*succeeds; differs"));
  EXPECT_THAT(sides.text_twin(), ContainsRegex("This run: partition n3; differs"));
  EXPECT_THAT(sides.text_twin(), Not(ContainsRegex("web-2[^\n]*; differs")));
  ASSERT_EQ(on_.branches().size(), 1U);

  const auto& links = why().model().answer.links;
  const auto trigger =
      std::ranges::find(links, explain::LinkRole::Trigger, &explain::WhyLink::role);
  ASSERT_NE(trigger, links.end());
  const std::string name = text("without-{}", trigger->step);
  click("compare", "Switch to this run");

  EXPECT_EQ(on_.branch().name, name);
  EXPECT_FALSE(on_.has_just_branched());
  EXPECT_THAT(on_.console, Not(HasSubstr("You acted at an earlier step")));
  EXPECT_THAT(shown("compare"), ContainsRegex("main: [^\n]*v9"));
  EXPECT_THAT(shown("compare"), ContainsRegex(name + ": [^\n]*v9"));
  finish();  // the new branch is summarized in the background
  EXPECT_THAT(on_.cursor_narration().telling.sentence.text, ContainsRegex("c1 receive[sd] OK"));
}

TEST_F(WhyInTheWindow, TheStoryHasARowForEachEventAndLeadsIntoBothRuns) {
  time_out_a_put();
  ask();
  const explain::Story* story = why().model().shown_story();
  ASSERT_NE(story, nullptr);
  EXPECT_THAT(shown("why"), Not(ContainsRegex("step [0-9]|\\.cc")));

  click("why", " s: ");
  EXPECT_EQ(on_.position(), story->rows.front().here->step);

  click("why", ": The put succeeds");
  EXPECT_THAT(why().featured_panels(), ElementsAre("compare"));
  EXPECT_THAT(shown("compare"), ContainsRegex("partition[^\n]*: [^\n]*v9[^\n]*succeeds; differs"));
}

TEST_F(WhyInTheWindow, BothRunsHaveAColumnInTheLargeViewAndTheOtherHasItsOwnTime) {
  time_out_a_put();
  ask();
  const scene::Picture picture = draw("why", {1300, 700});
  const auto place_of = [&](std::string_view words) {
    const auto found = std::ranges::find_if(
        picture.shapes, [&](const scene::Shape& one) { return one.text.starts_with(words); });
    EXPECT_NE(found, picture.shapes.end()) << words;
    return found == picture.shapes.end() ? scene::Rect() : found->at;
  };

  EXPECT_EQ(place_of("At ").top(), place_of("The put fails").top());
  EXPECT_GT(place_of("At ").left(), 280);
}

// The size is that of the panel in a window of 1366x768.
TEST_F(WhyInTheWindow, ALaptopShowsThePictureAndNoFactCoversAnother) {
  time_out_a_put();
  ask();
  std::vector<scene::Rect> marks;
  for (const scene::Item& item : draw("why", {752, 525}).items) {
    if (!item.name.contains("in the picture")) continue;
    for (const scene::Rect& other : marks) EXPECT_FALSE(other.intersects(item.area)) << item.name;
    marks.push_back(item.area);
  }
  EXPECT_GE(marks.size(), 4U);
}

TEST_F(WhyInTheWindow, AWidePanelDrawsTheFactsOfBothRunsAndAFactLeadsToItsStep) {
  time_out_a_put();
  ask();
  EXPECT_THAT(draw("why", {420, 300}).text_twin(), Not(HasSubstr("in the picture")));
  const scene::Picture picture = draw("why", {1200, 600});
  EXPECT_THAT(picture.text_twin(),
              ContainsRegex("This run\n.*in the picture: [^\n]*put.*Without \"partition n3\"\n"));
  const scene::Rect bounds({}, scene::Size(1200, 600));
  for (const scene::Shape& shape : picture.shapes)
    EXPECT_TRUE(bounds.contains(shape.at.centre())) << shape.text;
  click("why", "Fact 1 in the picture");
  EXPECT_EQ(on_.position(), why().model().answer.links.front().step);
}

TEST_F(WhyInTheWindow, TheOtherRunOfAQuestionInThePastReachesThatQuestion) {
  time_out_a_put();
  const std::size_t failed = on_.position();
  on_.execute("run 1s");
  on_.execute(text("jump {}", failed));
  ask();
  click("why", ": The put succeeds");
  on_.execute(text("jump {}", why().model().answer.links.front().step));

  why().apply("why switch");

  EXPECT_THAT(on_.branch().name, ::testing::StartsWith("without-"));
  EXPECT_TRUE(on_.execute("expect value(\"/registry/nodes/node-1\") == \"v9\""));
}

TEST_F(WhyInTheWindow, TheConsoleNamesTheFaultyLineOfAMuseumScript) {
  open_bug("19179");
  EXPECT_THAT(on_.output_of("why violation"), HasSubstr("Faulty line"));
  EXPECT_TRUE(on_.interpreter().in_lab()) << "the script can still be continued";
}

TEST_F(WhyInTheWindow, AStarvedWatcherIsCalledStarvedInEvents) {
  time_out_a_put();
  on_.type("watch /registry/nodes/node-1 --endpoints=n3 --require-leader=false &|run 100ms");
  on_.type("put /registry/nodes/node-1 v12 --endpoints=n2");
  finish();
  EXPECT_THAT(shown("events"), ContainsRegex("watch /registry/nodes/node-1[^\n]*; starved"));
  EXPECT_THAT(on_.output_of("events request"), HasSubstr(" -> starved"));
}

TEST_F(WhyInTheWindow, AnElectionNamesTheTimeoutAndTheRivalThatCampaignedFirst) {
  on_.type("cluster 5 --seed 1|until leader != none|settle|partition leader|continue within 10s");
  ask();
  EXPECT_TRUE(holds_alternative<explain::ElectionTopic>(why().model().answer.question.topic));
  EXPECT_THAT(
      shown("why"),
      ContainsRegex("^Why did n5 .*n4's election timeout fires.*n5's election timeout fires"));
}

TEST_F(WhyInTheWindow, ScrollingNeverLeavesThePanelBlankAndNothingLeavesThePanel) {
  open_bug("19179");
  ask();
  for (const scene::Size size :
       {scene::Size(240, 120), scene::Size(300, 260), scene::Size(420, 700)}) {
    for (const std::int64_t row : {0, 7, 100'000}) {
      view_.row = row;
      const scene::Picture picture = draw("why", size);
      const scene::Rect bounds = scene::Rect({}, size).adjusted(-1, -1, 1, 1);
      for (const scene::Shape& shape : picture.shapes)
        EXPECT_TRUE(bounds.contains(shape.at.top_left()) &&
                    bounds.contains(shape.at.bottom_right()))
            << shape.text;
      EXPECT_TRUE(std::ranges::any_of(picture.shapes,
                                      [&](const scene::Shape& shape) {
                                        return !shape.text.empty() &&
                                               shape.at.bottom() < size.height() - 44;
                                      }))
          << size.width() << " wide, row " << row;
    }
  }
}

TEST_F(WhyInTheWindow, TheQuestionComesAtOnceAndCanceledTestsMarkNothingAsTested) {
  time_out_a_put();
  finish();
  why().open();
  EXPECT_THAT(shown("why"), ContainsRegex("^Why [^\n]*put"));
  EXPECT_THAT(shown("why"), HasSubstr("Testing the causes"));

  click("why", "Cancel");
  EXPECT_FALSE(why().has_work());
  EXPECT_THAT(shown("why"), Not(HasSubstr("Tested")));

  click("why", "Test the causes");
  finish();
  EXPECT_THAT(shown("why"), HasSubstr("The put succeeds"));
}

TEST_F(WhyInTheWindow, TheAnswerStaysWhileTheUserLooksAroundAndFollowsTheNextCommand) {
  time_out_a_put();
  ask();
  const std::string question = why().model().answer.question.text;
  click("why", " s: ");
  on_.type("back 3");
  finish();
  EXPECT_EQ(why().model().answer.question.text, question);
  EXPECT_THAT(shown("why"), HasSubstr("Ask about this step"));

  on_.type("crash n1");
  finish();
  EXPECT_NE(why().model().answer.question.text, question);
}

TEST_F(WhyInTheWindow, PlayVisitsEveryLinkAndTheReportHasTheWholeScript) {
  open_bug("19179");
  ask();
  click("why", "Play from 1");
  std::size_t visited = 1;
  EXPECT_THAT(why().report(), AllOf(HasSubstr("restore_index.cc"), HasSubstr("restart n1")));
  for (; why().model().is_playing; ++visited) on_.execute(why().apply("why tick"));
  EXPECT_EQ(visited, why().model().answer.links.size());
  EXPECT_EQ(on_.position(), why().model().answer.links.back().step);
}

TEST_F(WhyInTheWindow, AnyTwoBranchesShowInAnyViewInStepWithTheirDifferences) {
  EXPECT_THAT(shown("compare"), HasSubstr("only one branch"));
  on_.type("until leader != none|settle|mark fork|put k one|settle|jump fork|put k two|settle");
  why().apply("why compare main");
  why().apply("why view revisions");
  EXPECT_THAT(shown("compare"), ContainsRegex("main: [^\n]*one[^\n]*; differs"));
  EXPECT_THAT(shown("compare"), ContainsRegex("two[^\n]*; differs"));

  on_.type("back 20|jump 40");
  for (const scene::PictureRow& row : scene::picture_rows()) {
    // The sequence diagram and the list below the views also show what follows the cursor.
    if (row.name == std::string_view("messages")) continue;
    why().apply(text("why view {}", row.name));
    const std::string all = shown("compare");
    EXPECT_THAT(all.substr(0, all.find("What happened: ")), Not(HasSubstr("; differs")))
        << row.name << ", before the fork";
  }
}

TEST_F(WhyInTheWindow, MalformedActionsAndAnEmptyRunChangeNothing) {
  ask();
  EXPECT_THAT(shown("why"), HasSubstr("nothing has happened yet"));
  time_out_a_put();
  ask();
  const std::string run = contents_of(on_);
  for (const char* action :
       {"why", "why link", "why link 0", "why link 99", "why without 0", "why without 999999",
        "why compare none", "why view none", "why tick"}) {
    EXPECT_EQ(why().apply(action), "") << action;
  }
  EXPECT_EQ(contents_of(on_), run);
  EXPECT_TRUE(why().featured_panels().empty());
}

}  // namespace
}  // namespace orrery::gui
