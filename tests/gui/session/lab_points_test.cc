// Tests that work in the window earns its points, and what the controller shows and hides on the way.
#include "course/lab_completion.h"
#include "gui/scene/cluster/fault_lines.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

TEST(LabPoints, ThePartThatALabOpensWithCountsForTheCurrentEdition) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open_lab("1", Stepping::Reader));
  for (int presses = 0; presses < 20 && !on.lab().task; ++presses) {
    if (on.lab().waits_for_answer()) on.lab_player().answer_lab(1);
    on.lab_player().continue_lab();
  }
  on.type("put hello world1");
  const auto grade = on.lab_player().grade_lab();
  ASSERT_TRUE(grade);
  EXPECT_EQ(grade->edition, 3U);
  EXPECT_GT(grade->parts.front().points, 0U);
}

void go_to_question(HeadlessController& on, const std::string& lab, std::size_t part) {
  ASSERT_TRUE(on.files().open_lab(lab, Stepping::Reader));
  ASSERT_TRUE(on.lab_player().begin_part(part));
  for (int presses = 0; presses < 20 && !on.lab().waits_for_answer(); ++presses)
    on.lab_player().continue_lab();
  ASSERT_TRUE(on.lab().waits_for_answer());
}

void go_to_task(HeadlessController& on) {
  for (int presses = 0; presses < 20 && !on.lab().task; ++presses) {
    if (on.lab().waits_for_answer()) on.lab_player().answer_lab(1);
    on.lab_player().continue_lab();
  }
  ASSERT_TRUE(on.lab().task);
}

TEST(LabParts, APartThatEndsWithAQuestionPausesForItsVerdictAndIsThenDone) {
  HeadlessController on;
  const std::string lab = on.write_lab();
  on.write("77-small/scenario.crank",
           "cluster 1\nsettle\nask Which revision?\n? n1.rev\n\nreveal\n\n# Part 2\nsay Next.\n");
  go_to_question(on, lab, 0);
  on.lab_player().answer_lab_with_text("1");
  on.lab_player().continue_lab();
  EXPECT_EQ(on.lab().part(), 0U);
  EXPECT_TRUE(on.lab().done[0]);
  on.lab_player().continue_lab();
  EXPECT_EQ(on.lab().part(), 1U);
}

TEST(LabParts, AnsweringAfterSteppingBackKeepsTheCursorAndEarnsFullPoints) {
  HeadlessController on;
  go_to_question(on, "17", 2);
  on.type("back 40");
  const std::size_t found = on.position();
  on.lab_player().answer_lab(on.lab().question->right);
  go_to_task(on);
  EXPECT_EQ(on.position(), found);
  const course::PartGrade part = on.lab_player().grade_lab().value().parts[2];
  EXPECT_EQ(part.points, part.max_points);
}

TEST(LabParts, WhatIsTriedBeforeAnsweringAQuestionInTheTaskIsRecordedAndStays) {
  HeadlessController on;
  const std::string lab = on.write_lab();
  on.write("77-small/scenario.crank",
           "cluster 1\nsettle\ntask Write a.\nask Which revision?\n? n1.rev\n\npoints 1\nput a 1\n"
           "reveal\ngoal n1.exists(\"a\")\n");
  go_to_question(on, lab, 0);
  on.type("put a 1");
  on.lab_player().answer_lab_with_text("2");
  go_to_task(on);
  on.run_deferred();
  EXPECT_EQ(on.lab().task->state, TaskState::State::Done);
  EXPECT_EQ(on.lab_player().grade_lab().value().parts[0].points, 2U);
}

TEST(LabParts, TheFileToHandInHasTheWorkAndASkippedPredictionIsNotCalledIncorrect) {
  HeadlessController on;
  go_to_question(on, "1", 0);
  EXPECT_FALSE(on.lab_player().hand_in(on.path("lab.json")));
  EXPECT_THAT(course::verdict_on(*on.lab().question, std::string(course::kNoAnswer)),
              ::testing::StartsWith("The answer is: "));
  on.lab_player().answer_lab(0);
  go_to_task(on);
  on.type("put hello world");
  ASSERT_TRUE(on.lab_player().hand_in(on.path("lab.json")));
  EXPECT_EQ(course::LabRecord::open(on.path("lab.json"), "first-watch")->commands_of(0).size(), 2U);
}

TEST(LabParts, OneButtonRunsToAResultThatIsOnItsWay) {
  HeadlessController on;
  go_to_question(on, "4", 0);
  go_to_task(on);
  on.type("drop n1->n3 MsgApp");
  on.run_deferred();
  ASSERT_TRUE(on.lab_player().follow_advice());
  on.run_deferred();
  EXPECT_EQ(on.lab().task->state, TaskState::State::Done);
}

TEST(LabParts, AnOpenGoalSaysWhyAndLeadsBackToTheStepThatEarnsItsPoints) {
  HeadlessController on;
  go_to_question(on, "4", 0);
  go_to_task(on);
  EXPECT_THAT(on.console, ::testing::Not(::testing::HasSubstr("quietly")));
  on.type("drop n1->n3 MsgApp");
  on.run_deferred();
  EXPECT_THAT(on.lab().task->closing, ::testing::HasSubstr("on its way"));
  on.type("continue within 10s");
  on.run_deferred();
  EXPECT_THAT(on.lab().task->closing, ::testing::HasSubstr("held at step"));
  ASSERT_TRUE(on.lab_player().follow_advice());
  on.run_deferred();
  EXPECT_EQ(on.lab().task->state, TaskState::State::Done);
  EXPECT_EQ(on.lab_player().grade_lab().value().parts[0].points, 2U);
  EXPECT_THAT(on.lab_player().parts_worth_retrying(), ::testing::ElementsAre(1, 2));
}

TEST(LabSecrets, InAStudentCopyACommandWaitsForThePrediction) {
  HeadlessController on;
  const std::string lab = on.write_lab();
  on.write("77-small/scenario.crank",
           course::mark_of("", "small") +
               "cluster 1\nsettle\nsay Look.\nask Which revision?\n? []\n\nreveal\n");
  ASSERT_TRUE(on.files().open_lab(lab, Stepping::Reader));
  on.lab_player().continue_lab();
  EXPECT_FALSE(on.execute("get a")) << "the question is still to come";
  on.lab_player().continue_lab();
  ASSERT_TRUE(on.lab().waits_for_answer());
  EXPECT_FALSE(on.execute("get a"));
  EXPECT_THAT(on.console, ::testing::HasSubstr("waits for your prediction"));
  EXPECT_TRUE(on.execute("back"));
  on.lab_player().answer_lab_with_text("1");
  EXPECT_TRUE(on.execute("get a"));
}

TEST(LabParts, InAStudentCopyTheLastHintOffersTheWayBackAndTellsTheTeacher) {
  HeadlessController on;
  const std::string lab = on.write_lab();
  on.write("77-small/scenario.crank",
           course::mark_of("", "small") +
               "cluster 1\nsettle\ntask Write a.\nhint Put it.\naim n1.exists(\"a\")\n");
  ASSERT_TRUE(on.files().open_lab(lab, Stepping::Reader));
  go_to_task(on);
  const std::size_t start = on.position();
  on.type("put b 1|hint");
  EXPECT_EQ(on.lab_player().struggle(), "stuck after every hint");
  ASSERT_TRUE(on.lab_player().follow_advice());
  EXPECT_EQ(on.position(), start);
}

TEST(LabSecrets, TheCommitIndexIsHiddenOnlyUntilItsQuestionIsAnswered) {
  HeadlessController on;
  go_to_question(on, "5", 0);
  EXPECT_TRUE(on.lab_player().hides_commit());
  on.lab_player().answer_lab_with_text("1");
  on.lab_player().continue_lab();
  EXPECT_FALSE(on.lab_player().hides_commit());
  on.lab_player().begin_part(0);
  EXPECT_TRUE(on.lab_player().hides_commit());
}

TEST(LabSecrets, TheFaultsToDiagnoseAreNamedOnlyOnceTheTaskIsDone) {
  HeadlessController on;
  const auto named = [&] {
    const scene::Scene shown{
        .now = on.world(), .before = on.world(), .hidden_faults = on.lab_player().hidden_faults()};
    return scene::fault_lines(shown).size();
  };
  go_to_question(on, "32", 0);
  go_to_task(on);
  EXPECT_EQ(named(), 0U);
  EXPECT_THAT(on.console, ::testing::Not(::testing::HasSubstr("slow 400ms")));
  on.type("crash n2");
  EXPECT_EQ(named(), 1U) << "the student's own fault";
  on.type("put a 1 --via=n1");
  on.run_deferred();
  EXPECT_EQ(named(), 2U);
}

TEST(LabSecrets, AMenuDoesNotOfferWhatTheTaskForbids) {
  HeadlessController on;
  const auto offers_crash = [&] {
    const scene::Choices menu = on.choices_for({.kind = scene::Ref::Kind::Member, .member = 1});
    return std::ranges::count(menu.rows, "crash n1", &scene::Choice::command) > 0;
  };
  go_to_question(on, "9", 2);
  EXPECT_TRUE(offers_crash());
  go_to_task(on);
  EXPECT_FALSE(offers_crash());
}

TEST(LabCompletion, TheMapShowsTheCurrentEditionUnlessAnEarlierOneWasFinished) {
  const course::LabProgress lab = course::LabProgress::open("1").value();
  course::LabRecord record;
  const auto finish = [&](std::size_t part, std::uint32_t edition) {
    record.begin(part, "", edition);
    record.add("settle");
    record.reach();
  };
  finish(0, 1);
  finish(1, lab.edition());
  const std::vector<bool> second{false, true, false, false};
  EXPECT_EQ(course::parts_done_on_map(lab, record), second);
  const std::size_t old_parts = lab.in_edition(1).value().parts().size();
  for (std::size_t part = 1; part < old_parts; ++part) finish(part, 1);
  EXPECT_EQ(course::parts_done_on_map(lab, record), std::vector<bool>(4, true));
  EXPECT_EQ(course::parts_done(lab, record), second);
}

}  // namespace
}  // namespace orrery::gui
