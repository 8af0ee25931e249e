// Tests that labs are found, play to their end and print in the requested format.
#include <algorithm>
#include <iterator>
#include <sstream>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/script_output_format.h"
#include "platform/files.h"
#include "script/runs/run_file.h"
#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kRoot = ORRERY_SOURCE_DIR;

ScriptPlayer open(const std::string& file) {
  auto play = ScriptPlayer::open(file);
  EXPECT_TRUE(play) << play.error().detail;
  return std::move(*play);
}

ScriptPlayer play_text(std::string_view text) {
  auto script = script::read_script("t.crank", text);
  EXPECT_TRUE(script) << script.error().detail;
  ScriptPlayer play(std::move(*script));
  play.session().grant(Capabilities::of_user());
  return play;
}

struct LabOutput {
  std::string output;
  std::string json;
  std::string narration;
  std::optional<Error> error;
};

LabOutput play_and_collect(ScriptPlayer& play) {
  LabOutput output;
  while (!play.done()) {
    const LabScene scene = play.next();
    output.output += script::output_of(scene.outcome);
    output.narration += narrate(scene, {.colour = false, .width = 80});
    output.json += json_line(scene, play.session().interpreter().world());
    output.error = scene.outcome.error;
  }
  return output;
}

TEST(Narration, OnATerminalTheHelpAndWhyCommandsWrapAtWordBoundaries) {
  ScriptPlayer play = play_text("cluster 1\nsettle\nhelp\nwhy\n");
  std::size_t broken = 0;
  while (!play.done()) {
    const LabScene scene = play.next();
    const std::string whole = narrate(scene, {.width = 50});
    const std::string fit = narrate(scene, {.width = 50, .is_terminal = true});
    std::istringstream tokens_before(whole);
    std::istringstream tokens_after(fit);
    const std::istream_iterator<std::string> end;
    EXPECT_TRUE(std::equal(std::istream_iterator<std::string>(tokens_before), end,
                           std::istream_iterator<std::string>(tokens_after), end))
        << fit;
    if (scene.line != "help" && scene.line != "why") continue;
    if (whole != fit) ++broken;
    for (const script::SourceLine& line : script::lines_of("", fit)) {
      EXPECT_LE(line.text.size(), 50U) << line.text;
    }
  }
  EXPECT_EQ(broken, 2U);
  EXPECT_EQ(fitted("  crash        stops a member dead, and its disk\n",
                   {.width = 40, .is_terminal = true}),
            "  crash        stops a member dead, and\n               its disk\n");
}

TEST(Labs, AreFoundByNumberNameAndFolder) {
  ASSERT_EQ(::chdir((kRoot + "/tests").c_str()), 0);

  for (const std::string query : {"1", "01", "first-watch", "01-first-watch",
                                  "../labs/01-first-watch", "../labs/01-first-watch/"}) {
    const auto lab = find_lab(query);
    ASSERT_TRUE(lab) << query << ": " << lab.error().detail;
    EXPECT_EQ(lab->number, 1);
    EXPECT_EQ(lab->name, "first-watch");
    EXPECT_TRUE(platform::file_exists(lab->text()));
  }
  const auto none = find_lab("second-watch");
  ASSERT_FALSE(none);
  EXPECT_NE(none.error().detail.find("second-watch: no such script and no such lab; the labs are "
                                     "01-first-watch"),
            std::string::npos);
}

TEST(Labs, EachPlaysToItsEnd) {
  ASSERT_EQ(::chdir(kRoot.c_str()), 0);
  ASSERT_FALSE(all_labs().empty());
  for (const Lab& lab : all_labs()) {
    ScriptPlayer play = open(lab.scenario());
    const LabOutput output = play_and_collect(play);
    EXPECT_FALSE(output.error) << output.error->detail;
    // A lab that asks for invariants checks them on separate runs.
    const bool has_trials = platform::folder_exists(lab.folder + "/key/mutants");
    EXPECT_TRUE(play.held() > 0 || has_trials) << lab.folder;
  }
}

TEST(FirstWatch, TheLabPrintsAHistoricalWatchEventAsText) {
  ScriptPlayer play = open(kRoot + "/labs/01-first-watch/scenario.crank");

  const LabOutput output = play_and_collect(play);

  EXPECT_NE(output.output.find("PUT\nhello\ngray\n"), std::string::npos) << output.output;
  EXPECT_EQ(output.output.find("aGVsbG8="), std::string::npos) << "no JSON on the first day";
}

TEST(FirstWatch, TwoRunsOfTheLabSaveIdenticalFilesThatReplay) {
  const auto saved = [] {
    ScriptPlayer play = open(kRoot + "/labs/01-first-watch/scenario.crank");
    play_and_collect(play);
    return script::to_text(script::record(play.session().interpreter().timeline()));
  };
  const std::string text = saved();
  EXPECT_EQ(saved(), text);

  const auto run = script::read_run("a.orrery", text);
  ASSERT_TRUE(run) << run.error().detail;
  const auto again = script::replay("a.orrery", *run);
  EXPECT_TRUE(again) << again.error().detail;
}

TEST(ScriptPlayer, EndsAtTheFirstErrorWithItsPosition) {
  ScriptPlayer play = play_text("cluster 3\nuntil leader != none\nexpect rev(n1) == 9\nput a b\n");

  const LabOutput output = play_and_collect(play);

  ASSERT_TRUE(output.error);
  EXPECT_EQ(output.error->detail, "t.crank:3:1: expectation failed: n1.rev == 9: 1 against 9");
  EXPECT_EQ(output.output, "");
}

TEST(ScriptPlayer, OutputThatDiffersFromABlocksExpectedOutputIsAnError) {
  ScriptPlayer good = play_text("cluster 3\nput a b\nget a\n----\nOK\na\nb\n");
  EXPECT_FALSE(play_and_collect(good).error);

  ScriptPlayer bad = play_text("cluster 3\nput a b\nget a\n----\nOK\na\nc\n");
  const LabOutput output = play_and_collect(bad);
  ASSERT_TRUE(output.error);
  EXPECT_EQ(output.error->detail, "t.crank:7:1: expected \"c\", found \"b\"");
}

TEST(ScriptPlayer, EachBlockExpectsItsOwnOutput) {
  ScriptPlayer play = play_text("cluster 3\nput a b\n----\nOK\n\nget a\n----\na\nb\n");
  EXPECT_FALSE(play_and_collect(play).error);
  EXPECT_EQ(play.held(), 2U);
}

TEST(ScriptPlayer, RewriteUpdatesTheExpectedOutputUnlessACommandFails) {
  const auto rewritten = [](std::string_view text) {
    return rewrite(*script::read_script("t.crank", text));
  };

  const auto good = rewritten("cluster 3\nput a b\n----\nold\n");
  ASSERT_TRUE(good) << good.error().detail;
  EXPECT_EQ(script::to_text(*good), "cluster 3\nput a b\n----\nOK\n");
  const auto bad = rewritten("cluster 3\nexpect n1.rev == 9\n");
  ASSERT_FALSE(bad);
  EXPECT_TRUE(bad.error().detail.starts_with("t.crank:2:1: ")) << bad.error().detail;
}

TEST(ScriptPlayer, TheSaveAndLoadCommandsRoundTripARunAndAMissingFileIsAnError) {
  const std::string file = testing::TempDir() + "orrery-lab-test.orrery";
  ScriptPlayer play =
      play_text(text("cluster 3 --seed 4\nput a b\nsettle\nsave {0}\ncluster 1\nload {0}\n"
                     "expect count(members) == 3 and all m: m.value(\"a\") == \"b\"\n",
                     file));

  const LabOutput output = play_and_collect(play);

  EXPECT_FALSE(output.error) << output.error->detail;
  ASSERT_EQ(::unlink(file.c_str()), 0);
  ScriptPlayer missing = play_text("load " + file);
  const LabOutput none = play_and_collect(missing);
  ASSERT_TRUE(none.error);
  EXPECT_EQ(none.error->detail.find("t.crank:1:1: " + file + ": cannot read"), 0U);
}

TEST(Narration, WrapsNarrationButNotCommandOutput) {
  ScriptPlayer play = play_text("cluster 3\nsay " + std::string(30, 'a') + " " +
                                std::string(30, 'b') + " " + std::string(30, 'c') + "\nput a b\n");

  const LabOutput result = play_and_collect(play);

  EXPECT_NE(result.narration.find(std::string(30, 'b') + "\n" + std::string(30, 'c')),
            std::string::npos);
  EXPECT_NE(result.narration.find("> put a b\nOK\n"), std::string::npos);
}

TEST(Narration, ErrorsAreRedAndNotesAreIndented) {
  script::Outcome outcome;
  outcome.add(script::Piece::Kind::Note, "n1 leads\nn2 follows\n");
  outcome.add(script::Piece::Kind::Error, "Error: no\n");

  EXPECT_EQ(narrate(outcome, OutputFormat()), "    n1 leads\n    n2 follows\nError: no\n");
  EXPECT_TRUE(narrate(outcome, {.colour = true}).ends_with("\x1b[31mError: no\x1b[0m\n"));
}

TEST(Narration, AKeyEventIsExplainedOnlyTheFirstTwoTimes) {
  narration::NarratedStep narrated_step;
  narrated_step.telling.sentence = {.kind = "leads",
                                    .rank = narration::Rank::Landmark,
                                    .text = "n1 leads.",
                                    .why = "Two of three voted for it.",
                                    .label = {},
                                    .about = {}};
  narration::ShownGlosses reasons;

  EXPECT_EQ(narrate({narrated_step, narrated_step, narrated_step}, reasons, OutputFormat()),
            "    n1 leads.\n      Two of three voted for it.\n"
            "    n1 leads.\n      Two of three voted for it.\n"
            "    n1 leads.\n");
}

TEST(Narration, AQuestionListsItsChoicesAndItsFeedbackNamesTheCorrectOne) {
  const script::Ask ask{
      .question = "Which?", .choices = {"this", "that"}, .right = 2, .explanation = "Because."};
  const OutputFormat plain;

  EXPECT_NE(question_text(ask, plain).find("2) that"), std::string::npos);
  EXPECT_NE(answer_text(ask, std::nullopt, plain).find("The answer is 2) that"), std::string::npos);
  EXPECT_NE(answer_text(ask, "2", plain).find("Correct: 2) that"), std::string::npos);
  EXPECT_NE(answer_text(ask, "1", plain).find("Incorrect. The answer is 2) that"),
            std::string::npos);
}

}  // namespace
}  // namespace orrery::course
