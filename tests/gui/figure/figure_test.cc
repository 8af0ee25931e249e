// Tests the figure's format, controls, captions and stills on small definitions.
#include "gui/session/figure/figure.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "gui/scene/base/picture_svg.h"
#include "script/runs/run_file.h"
#include "tests/gui/figure/figure_check.h"
#include "tests/gui/figure/figure_still.h"

namespace orrery::gui {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr std::string_view kStartBlock =
    "start\n  cluster 3 --seed 1\n  until leader != none within 5s\n  settle\n  mark begin\n";

Result<Figure> try_figure(std::string_view settings, std::string_view rest) {
  return parse_figure("f", text("{}\n{}{}", settings, kStartBlock, rest)).and_then(Figure::open);
}

Figure figure_of(std::string_view rest, std::string_view settings = "view cluster") {
  return try_figure(settings, rest).value();
}

std::string problems_in(std::string_view rest) {
  return joined(problems_of(figure_of(rest)), "\n");
}

std::string value_in(const Figure& figure, const std::string& expression) {
  return figure.run().filled("{" + expression + "}").value();
}

TEST(FigureFormat, ErrorsNameTheLineAndWhatWouldBeRight) {
  const auto error = [](std::string_view settings, std::string_view rest) {
    const auto figure = try_figure(settings, rest);
    return figure ? "" : figure.error().detail;
  };
  EXPECT_THAT(error("view tree", ""), HasSubstr("f:1:1: expected the name of a view: cluster"));
  EXPECT_THAT(error("view cluster 1", ""), HasSubstr("f:1:1: expected only a member"));
  EXPECT_THAT(error("", ""), HasSubstr("needs one or two `view` lines"));
  EXPECT_THAT(error("  put a 1", ""), HasSubstr("f:1:1: an indented line needs a block"));
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"put a 1", "f:7:1: expected view, height"},
      {"height 5", "f:7:1: expected 80 to 1000 pixels"},
      {"button", "f:7:1: expected a label"},
      {"start", "f:7:1: a figure has only one `start`"},
      {"slider Key", "f:7:1: expected a label and at least two values"},
      {"sides one", "f:7:1: expected two titles"},
      {"  left: put a 1", "f:7:1: `left:` and `right:` need `sides`"},
      {"  caption Trust me.", "f:7:1: this caption needs"},
      {"  caption {leader}\n  put a 1", "f:8:1: only `expect`"},
      {"  if true", "f:7:1: only a button or a click"},
      {"  putt a 1", "f:7:3"},
      {"  quit", "a figure cannot run it"},
      {"button B\n  if leader ==", "f:8:1: "}};
  for (const auto& [rest, message] : cases) {
    EXPECT_THAT(error("view cluster", rest), HasSubstr(message));
  }
}

TEST(FigureCheck, FindsFalseAndUnreachableCaptions) {
  EXPECT_EQ(problems_in("  caption One.\n  expect leader.rev == 1\n  shows no faults\n"), "");
  EXPECT_THAT(problems_in("  caption Two.\n  expect leader.rev == 2\n"), HasSubstr("1 against 2"));
  EXPECT_THAT(problems_in("  caption Down.\n  shows crashed\n"),
              HasSubstr("is not in the picture"));
  EXPECT_THAT(problems_in("button Put\n  put a 1\n  caption Fails.\n  prints Error\n"),
              HasSubstr("no caption holds after Put"));
  EXPECT_THAT(problems_in("  caption {leader.revv}\n"), HasSubstr("revv"));
  EXPECT_THAT(problems_in("button B\n  jump 99999\n"), HasSubstr("B fails"));
  EXPECT_THAT(problems_in("button B\n  if leader.rev == 9\n"), HasSubstr("never offered"));
  EXPECT_THAT(problems_in("button B\n  put a 1\n  caption {leader.rev}\n  caption {leader}\n"),
              HasSubstr("f:10: this caption never appears"));
  EXPECT_THAT(
      problems_in(
          "slider N: 1 2\n  put a {value}\n  caption One.\n  expect value(\"a\") == \"1\"\n"),
      HasSubstr("no caption holds after N 2"));
}

TEST(Figure, ShowsACaptionOnlyWhereItHolds) {
  Figure figure = figure_of(
      "button Put\n  put a 1\n  settle\n  caption First.\n  expect leader.rev == 2\n"
      "  caption Second: {leader.rev}.\n  expect leader.rev == 3\n");
  EXPECT_THAT(problems_of(figure), testing::IsEmpty());
  ASSERT_TRUE(figure.use(0));
  EXPECT_EQ(figure.caption(), "First.");
  const std::size_t first = figure.run().timeline().position();
  ASSERT_TRUE(figure.use(0));
  EXPECT_EQ(figure.caption(), "Second: 3.");
  ASSERT_TRUE(figure.use(0));
  EXPECT_EQ(figure.caption(), figure.run().narrated().telling.sentence.text);
  figure.seek(first);
  EXPECT_EQ(figure.caption(), "First.");
  figure.seek(first - 1);
  EXPECT_EQ(figure.caption(), figure.run().narrated().telling.sentence.text);
}

TEST(Figure, RewindsToItsBeginningAndActsInThePast) {
  Figure figure = figure_of("button Put\n  put a 1\n  settle\n", "view cluster\ntimeline");
  const std::size_t begin = figure.run().timeline().position();
  ASSERT_TRUE(figure.use(0));
  ASSERT_TRUE(figure.use(0));
  ASSERT_GT(figure.stops().size(), 2U);
  EXPECT_EQ(figure.stops().front(), begin);
  figure.seek(begin);
  ASSERT_TRUE(figure.use(0));
  EXPECT_EQ(value_in(figure, "leader.rev"), "2");
  EXPECT_EQ(figure.stops().back(), figure.run().timeline().position());
  const auto saved = script::read_run("run", figure.run().saved_text().value());
  EXPECT_EQ(script::replay("run", saved.value()).value().world().digest(),
            figure.run().timeline().world().digest());
  figure.reset();
  EXPECT_EQ(figure.stops(), std::vector{begin});
}

TEST(Figure, EachMoveOfASliderReplacesTheLast) {
  Figure figure =
      figure_of("slider Puts: 1 [2] 5\n  repeat {value} put a %\n  get a\n  caption {output}\n");
  EXPECT_EQ(figure.caption(), "a 2");
  ASSERT_TRUE(figure.use(0, 2));
  ASSERT_TRUE(figure.use(0, 0));
  EXPECT_EQ(value_in(figure, "version(leader, \"a\")"), "1");
  EXPECT_FALSE(figure.use(0, 3));
  EXPECT_FALSE(figure.use(1));
}

TEST(Figure, AStepFollowsTheStepsBeforeIt) {
  Figure figure = figure_of("step A\n  put a 1\nstep B\n  put b 1\nbutton C\n  put c 1\n");
  for (const auto& [control, keys] : {std::pair{1U, "2"}, {0U, "1"}, {2U, "2"}, {1U, "2"}}) {
    ASSERT_TRUE(figure.use(control));
    EXPECT_EQ(value_in(figure, "leader.keys"), keys);
  }
  EXPECT_TRUE(figure.controls()[1].is_current);
}

TEST(Figure, AFailedBlockChangesNothing) {
  Figure figure = figure_of("button B\n  put a 1\n  jump 99999\n");
  const std::string before = still_of(figure);
  EXPECT_FALSE(figure.use(0));
  EXPECT_EQ(still_of(figure), before);
}

TEST(Figure, AClickRunsTheBlockThatAppliesToTheMember) {
  Figure figure = figure_of(
      "click\n  if {member}.status == up\n  crash {member}\n  caption {member} is down.\n"
      "click\n  restart {member}\n  caption {member} is back.\n");
  ASSERT_TRUE(figure.click(0, {.ref = {.kind = scene::Ref::Kind::Member, .member = 2}}));
  EXPECT_EQ(figure.caption(), "n2 is down.");
  ASSERT_EQ(figure.marks().size(), 1U);
  EXPECT_TRUE(figure.marks().front().is_fault);
  ASSERT_TRUE(figure.click(0, {.command = "restart n2", .is_button = true}));
  EXPECT_EQ(figure.caption(), "n2 is back.");
  ASSERT_TRUE(figure.click(0, {.name = "A link."}));
  EXPECT_EQ(figure.caption(), "A link.");
}

TEST(Figure, SidesAreTwoRunsThatStackOnAPhone) {
  const Figure figure = figure_of("  right: crash n1\n", "view cluster\nsides Up | Down");
  const std::vector<FigurePane> panes = figure.draw(1'012);
  ASSERT_EQ(panes.size(), 2U);
  EXPECT_EQ(panes[1].title, "Down");
  EXPECT_EQ(panes[1].picture.size.width(), 500);
  EXPECT_THAT(panes[0].picture.text_twin(), Not(HasSubstr("Restart")));
  EXPECT_THAT(panes[1].picture.text_twin(), HasSubstr("Restart"));
  EXPECT_EQ(figure.draw(350)[1].picture.size.width(), 350);
}

TEST(Figure, PlayReadsAShortRunAndHurriesThroughBulkWork) {
  const Figure brief = figure_of("  put a 1\n", "view cluster\ntimeline");
  ASSERT_EQ(brief.playback(1'000).size(), brief.stops().size());
  EXPECT_EQ(brief.playback(1'000).front().millis, 1'000);

  Figure bulk =
      figure_of("  repeat 30 put a %\n  crash n1\n  repeat 30 put b %\n", "view cluster\ntimeline");
  const std::vector<PlayedStop> played = bulk.playback(1'000);
  int millis = 0;
  for (const PlayedStop& one : played) millis += one.millis;
  EXPECT_LE(millis, kMaxPlayMillis);
  EXPECT_GT(played.size(), 50U);
  EXPECT_EQ(played.back().position, bulk.stops().back());
  const std::size_t crash = bulk.run().branch_summary().faults().at(0).position;
  const auto at_crash = std::ranges::find(played, crash, &PlayedStop::position);
  ASSERT_NE(at_crash, played.end());
  EXPECT_EQ(at_crash->millis, 1'000);
  bulk.seek(crash + 1);
  EXPECT_TRUE(std::ranges::equal(bulk.playback(1'000), played, {}, &PlayedStop::position,
                                 &PlayedStop::position));
}

TEST(Figure, AControlClearsTheFilterThatWouldHideItsSubject) {
  Figure figure = figure_of("  put a 1\n  put b 1\nbutton A\n  run 1ms\n", "view revisions");
  figure.apply_view_action(0, "filter b");
  EXPECT_TRUE(figure.use(0));
  EXPECT_THAT(figure.draw(kStillWidth)[0].picture.text_twin(), HasSubstr("a at revision 2"));
}

TEST(Figure, AButtonOfThePictureIsFollowedByItsConsequences) {
  Figure figure = figure_of("  as c2: watch k --name w1\n  pause w1\n  put k 1\n", "view watchers");
  ASSERT_TRUE(figure.click(0, {.command = "resume w1", .is_button = true}));
  EXPECT_EQ(value_in(figure, "w1.events"), "1");
  EXPECT_FALSE(narration::is_act_of_people(
      figure.run().timeline().action_before(figure.run().timeline().position())));
}

TEST(Figure, IdlesFromOneMessageToTheNext) {
  Figure figure = figure_of("");
  figure.idle();
  EXPECT_THAT(figure.draw(kStillWidth)[0].picture.text_twin(),
              testing::ContainsRegex("[Hh]eartbeat"));
}

TEST(FigureStill, KeepsTextAsTextAndElidesIt) {
  scene::Picture picture{.size = {200, 40}};
  picture.text({0, 0, 200, 20}, "<script>&\x01\xff");
  picture.text({0, 20, 40, 20}, "much too long for its box");
  const std::string svg = scene::to_svg(picture, "</title>");
  EXPECT_THAT(svg, HasSubstr(">&lt;script&gt;&amp;\\x01\\xff</text>"));
  EXPECT_THAT(svg, HasSubstr("<title>&lt;/title&gt;</title>"));
  EXPECT_THAT(svg, HasSubstr("\u2026</text>"));
}

}  // namespace
}  // namespace orrery::gui
