// Tests questions that the world answers, tasks with limits, and continuing a run from its recorded steps.
#include <array>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/grade.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "script/console/syntax/parser.h"

namespace orrery::course {
namespace {

constexpr std::string_view kWorld =
    "cluster 3 --seed {} --as v3.6\nquietly run 200ms\nquietly campaign n1\nquietly settle\n";

std::string world(int seed = 1) {
  std::string out(kWorld);
  return out.replace(out.find("{}"), 2, std::to_string(seed));
}

class RevealedQuestions : public testing::Test {
 protected:
  ~RevealedQuestions() override { ::unlink(file_.c_str()); }

  LabProgress course(const std::string& script) {
    EXPECT_TRUE(platform::write_file(file_, script));
    auto out = LabProgress::open(file_);
    EXPECT_TRUE(out) << out.error().detail;
    return std::move(*out);
  }

  // What the first part asks, in order.
  std::vector<script::Ask> questions_of(const std::string& script) {
    std::vector<script::Ask> out;
    LabProgress lab = course(script);
    const auto begun = lab.begin(0, [&](const LabScene& scene) {
      const auto* ask = get_if<script::Ask>(&scene.outcome.demand);
      if (ask != nullptr) out.push_back(*ask);
    });
    EXPECT_TRUE(begun) << begun.error().detail;
    return out;
  }

  PartGrade graded(const std::string& script, const std::vector<std::string>& lines) {
    LabRecord record;
    record.begin(0);
    for (const std::string& line : lines) record.add(line);
    const auto out = grade(course(script), record);
    EXPECT_TRUE(out) << out.error().detail;
    return out->parts.front();
  }

  std::string file_ = testing::TempDir() + text("orrery-revealed-{}.crank", ::getpid());
};

const std::string kDisks =
    "ask {leader} has an entry more than the others. On how many disks must it be?\n"
    "* one | count(m.durable > {leader.commit}) == 1\n"
    "* two | count(m.durable > {leader.commit}) == 2\n"
    "* three | count(m.durable > {leader.commit}) == 3\n"
    "= {count(m.durable == leader.commit)} disks have it.\n\n"
    "hold n1->n3 MsgApp\nput hello world1 &\nuntil leader.commit == 5 within 1s\nreveal\n";

TEST_F(RevealedQuestions, TheRightChoiceComesFromTheRunAndItsPositionVaries) {
  std::array<int, 3> places{};
  for (int seed = 1; seed <= 60; ++seed) {
    const auto questions = questions_of(world(seed) +
                                        "task Look.\nask n{leader.last}?\n* a | true\n"
                                        "* b | false\n* c | leader == none\n\nreveal\n");
    ASSERT_EQ(questions.size(), 1U);
    EXPECT_EQ(questions.front().choices.at(questions.front().right - 1), "a");
    ++places.at(questions.front().right - 1);
  }
  for (const int count : places) EXPECT_GT(count, 9);
}

TEST_F(RevealedQuestions, TextsUseTheRunsNumbers) {
  const auto questions = questions_of(world() + kDisks + "task Look around.\nstep 1\n");
  ASSERT_EQ(questions.size(), 1U);
  EXPECT_EQ(questions.front().question,
            "n1 has an entry more than the others. On how many disks must it be?");
  EXPECT_EQ(questions.front().choices.at(questions.front().right - 1), "two");
  EXPECT_EQ(questions.front().explanation, "2 disks have it.");
}

TEST_F(RevealedQuestions, ATypedAnswerIsComparedWithTheExpressionsValue) {
  const std::string script =
      world() +
      "ask Who leads?\n? leader\n\nreveal\ntask Write a = 1.\nput a 1\nsettle\n"
      "goal all m: m.value(\"a\") == \"1\"\n";
  EXPECT_EQ(questions_of(script).front().found, "n1");
  const std::vector<std::string> right{"answer N1", "put a 1", "settle"};
  EXPECT_EQ(graded(script, right).points, 2U);
  const PartGrade incorrect = graded(script, {"answer n2", "put a 1", "settle"});
  EXPECT_EQ(incorrect.points, 1U);
  EXPECT_EQ(incorrect.lost.front().why, "\"Who leads?\" The answer is \"n1\", not \"n2\". ");
}

TEST_F(RevealedQuestions, AQuestionWithTwoCorrectChoicesIsALabError) {
  LabProgress lab = course(world() + "ask What?\n* this | true\n* that | true\n\nreveal\n");
  const auto begun = lab.begin(0, [](const LabScene&) {});
  ASSERT_FALSE(begun);
  EXPECT_NE(begun.error().detail.find("must have exactly one correct choice"), std::string::npos);
}

TEST_F(RevealedQuestions, BracesInAGoalAreEvaluatedWhenTheTaskBegins) {
  const std::string script = world() +
                             "some 7 put old% 1\nsettle\ntask Write twice.\n"
                             "put a 1\nput a 2\ngoal leader.rev == {leader.rev + 2}\n";
  EXPECT_EQ(graded(script, {"put b 1", "put b 2"}).points, 1U);
  EXPECT_EQ(graded(script, {"put b 1"}).points, 0U);
}

TEST_F(RevealedQuestions, AGoalThatHeldBeforeTheTaskEarnsNoPoint) {
  const std::string script = world() +
                             "task Write a.\nput a 1\nsettle\n"
                             "goal leader == n1 and all m: m.value(\"a\") == \"1\"\n";
  EXPECT_EQ(graded(script, {"step 1"}).points, 0U);
  const PartGrade done = graded(script, {"put a 1", "settle"});
  EXPECT_EQ(done.points, 1U);
  EXPECT_EQ(done.max_points, 1U);
}

TEST_F(RevealedQuestions, StayingWithinALimitEarnsAPoint) {
  const std::string script =
      world() +
      "task Write a = 1.\nlimit operations 2\nlimit crash 0\nput a 1\nsettle\n"
      "goal all m: m.value(\"a\") == \"1\"\n";
  EXPECT_EQ(graded(script, {"get a", "put a 1", "settle"}).points, 3U);
  const PartGrade many = graded(script, {"put a 3", "put a 2", "put a 1", "settle"});
  EXPECT_EQ(many.points, 2U);
  EXPECT_EQ(many.lost.front().why, "You used 3 operations, but the task allows at most 2.");
  // Who goes back has not done it.
  EXPECT_EQ(graded(script, {"put a 3", "again", "put a 1", "settle"}).points, 3U);
}

// Until n1 is gone for a moment too long, its entry could still reach the others.
TEST_F(RevealedQuestions, TheBlameCommandAsksForTheStepThatMadeALostWriteInevitable) {
  const std::string run = world() +
                          "hold n1->n2 MsgApp\nhold n1->n3 MsgApp\nput a 1 &\nrun 20ms\n"
                          "crash n1\nuntil leader != none and leader != n1 within 9s\n"
                          "restart n1\nrelease\nsettle\n";
  const std::string script = run + "task Why is a not there?\nblame not leader.exists(\"a\")\n";
  const auto questions = questions_of(script);
  ASSERT_EQ(questions.size(), 1U);
  EXPECT_NE(questions.front().explanation.find("would have ended well"), std::string::npos);
  EXPECT_EQ(graded(script, {"answer " + questions.front().found}).points, 1U);
  EXPECT_EQ(graded(script, {"answer 1"}).points, 0U);
}

TEST_F(RevealedQuestions, EachCrashKindOfASweepIsGradedSeparately) {
  const std::string script =
      "cluster 1 --seed 1 --as v3.6\nsettle\nput a 1\n"
      "task When is a lost?\nsweep n1.exists(\"a\")\n";
  const auto questions = questions_of(script);
  ASSERT_EQ(questions.size(), 1U);
  const script::Ask& ask = questions.front();
  EXPECT_NE(ask.found, "none");
  EXPECT_NE(ask.explanation.find("no, after step"), std::string::npos) << ask.explanation;
  EXPECT_EQ(graded(script, {"answer " + ask.found}).points, 3U);
  EXPECT_EQ(graded(script, {"answer " + ask.found + " 99"}).points, 2U);
}

TEST_F(RevealedQuestions, EndlessCommandsAreStoppedAndReportedAsSuch) {
  const std::string script =
      world() + "task Write a.\nput a 1\ngoal leader.value(\"a\") == \"1\"\n";
  for (const std::string endless : {"repeat 1000000000 print 1", "repeat 1000000000 put a %"}) {
    const PartGrade grade = graded(script, {endless});
    ASSERT_EQ(grade.lost.size(), 1U);
    EXPECT_TRUE(grade.lost.front().why.starts_with("Stopped: ")) << grade.lost.front().why;
  }
}

}  // namespace
}  // namespace orrery::course
