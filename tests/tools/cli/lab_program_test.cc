// Tests labs and scripts as a student runs them, from a pipe and at a terminal.
#include <algorithm>
#include <chrono>
#include <string>
#include <thread>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "tests/tools/cli/program.h"
#include "tests/tools/serve/programs.h"

namespace orrery {
namespace {

using net::testing::Terminal;

const std::string kProgram = "'" ORRERY_PROGRAM "'";

TEST(LabProgram, ListsTheLabsByTrackWithTheirPrerequisites) {
  const ProcessResult result = orrery("lab");
  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_TRUE(result.out.starts_with("Consensus\n  1. Writes and watches (")) << result.out;
  EXPECT_NE(
      result.out.find(
          ", after labs 5 and 12\n     orrery lab 29 (or missing-rule)\n\nStorage and MVCC\n  6. "),
      std::string::npos);
}

TEST(LabProgram, ThePartFlagStartsAtThatPartAndRejectsOneOutOfRange) {
  for (const std::string how :
       {"play labs/01-first-watch --part 3", "play 1 --part 3", "lab first-watch --part 3"}) {
    const ProcessResult result =
        orrery(how,
               "print rev(n1)\nshow me\nprint w1.events\nagain\nprint rev(n1)\n"
               "watch hello --rev=6 &\nsettle\ncontinue\n"
               "print w1.events\n");
    EXPECT_EQ(result.status, 0) << result.err;
    EXPECT_TRUE(
        result.out.starts_with("Lab 1: Writes and watches\nPart 3 of 4: Watching from the past\n"))
        << result.out;
    EXPECT_NE(result.out.find("\n8\n"), std::string::npos);
    EXPECT_NE(result.out.find("That was one solution."), std::string::npos);
    EXPECT_NE(
        result.out.find("Done: this is what the task asks for. `continue` goes to the next part."),
        std::string::npos);
    EXPECT_NE(result.out.find("Part 4 of 4: A watch during a partition"), std::string::npos);
    EXPECT_TRUE(result.out.ends_with("\n1\n")) << result.out;
  }
  const ProcessResult none = orrery("lab 1 --part 9");
  EXPECT_EQ(none.status, 2);
  EXPECT_EQ(none.err,
            "orrery: --part: expected a part of \"Lab 1: Writes and watches\", from 1 to 4\n");
}

TEST(LabProgram, AFinishedTaskPrintsItsConclusionAndTheLastOneHowToGrade) {
  const std::string record = scratch("done.crank");
  const ProcessResult first = orrery("lab 4", "drop n1->n3 MsgApp\nuntil leader.next(n3) == 5\n");
  EXPECT_NE(first.out.find("where to\nretry.\nDone: this is what the task asks for. `continue`"),
            std::string::npos)
      << first.out;
  const ProcessResult last = orrery("lab 1 --part 4 --record " + record, "crash n3\nrun 5s\n");
  const std::size_t done =
      last.out.find("Done: this is what the task asks for. This was the last part.\n");
  ASSERT_NE(done, std::string::npos) << last.out;
  EXPECT_NE(last.out.find("Key terms:", done), std::string::npos) << last.out;
  EXPECT_TRUE(
      last.out.ends_with("\n`orrery grade 1 " + record + "` shows your score for the whole lab.\n"))
      << last.out;
  ::unlink(record.c_str());
}

TEST(LabProgram, AGoalThatHoldsOverTheLimitIsNotCalledDone) {
  const ProcessResult result =
      orrery("lab 13 --part 2",
             "del app/ --prefix\nput app/color blue\nput app/limit 10\nput app/owner ann\n");
  EXPECT_NE(result.out.find("the exceeded limit costs points"), std::string::npos) << result.out;
  EXPECT_EQ(result.out.find("Done:"), std::string::npos) << result.out;
}

TEST(LabProgram, TheListOfRevisionsHasTheRecordsThatACompactionKept) {
  const ProcessResult result = orrery("lab 13 --part 3", "answer 2\n");
  EXPECT_NE(result.out.find("3  \"cat\" = \"2\" (kept by the compaction at 4)"), std::string::npos)
      << result.out;
}

TEST(LabProgram, ALabWithCodeSaysSoAndSoDoesItsGrade) {
  const std::string record = scratch("code.crank");
  for (const std::string lab : {"10", "11", "14", "17", "18", "25", "30"}) {
    const ProcessResult begun = orrery(text("lab {} --record {}", lab, record), "step\n");
    EXPECT_NE(begun.out.find("also has a programming task"), std::string::npos) << begun.out;
  }
  EXPECT_NE(orrery("grade 25 " + record).out.find("`orrery grade 25 -- PROGRAM` (15 points)"),
            std::string::npos);
  EXPECT_EQ(orrery("lab 1", "step\n").out.find("programming task"), std::string::npos);
  ::unlink(record.c_str());
}

TEST(LabProgram, TheClassReportCountsEachHintOnce) {
  const platform::TempDirectory folder;
  const std::string lab = text("lab 1 --record {}/cara.record", folder.folder());
  orrery(lab, "answer 1\nhint\nhint\n");
  orrery(lab, "hint\nhint\nhint\nhint\nput hello x\n");
  const std::string csv = scratch("hints.csv");
  orrery(text("grade 1 --class {} --csv {}", folder.folder(), csv));
  // The part has two points and was begun twice.
  EXPECT_NE(platform::read_file(csv).value_or("").find(",2,2,3,"), std::string::npos);
  ::unlink(csv.c_str());
}

TEST(LabProgram, EachTaskIsReportedDoneWhenItsGoalHolds) {
  const ProcessResult result = orrery("lab 1 --part 3",
                                      "watch hello --rev=6 &\nsettle\ncontinue\n"
                                      "crash n3\nrun 5s\n");

  const std::size_t third = result.out.find("Done: this is what the task asks for. `continue`");
  ASSERT_NE(third, std::string::npos) << result.out;
  EXPECT_NE(result.out.find("Done: this is what the task asks for. This was the last part.", third),
            std::string::npos)
      << result.out;
}

TEST(LabProgram, TypedCommandsAreRecordedGradedAndReplayed) {
  const std::string record = scratch("typed.crank");
  const std::string run = scratch("typed.orrery");
  const std::string part = "lab 1 --part 4 --record " + record;
  const ProcessResult typed = orrery(part + " --save " + run, "crash n3\nrun 5s\nmark written\n");
  ASSERT_EQ(typed.status, 0) << typed.err;

  const ProcessResult replayed = orrery("replay " + run);
  const ProcessResult graded = orrery("grade 1 " + record);
  const ProcessResult early =
      orrery(part + " --step 2", "print rev(n1)\njump written\nprint rev(n1)\n");
  const ProcessResult late = orrery(part + " --step 99999", "print 40 + 2\n");

  EXPECT_EQ(replayed.status, 0) << replayed.err;
  EXPECT_NE(graded.out.find("Part 4: 4 of 5"), std::string::npos) << graded.out << graded.err;
  EXPECT_NE(early.out.find("\n1\n"), std::string::npos) << early.out;
  EXPECT_TRUE(early.out.ends_with("\n4\n")) << early.out << early.err;
  EXPECT_EQ(late.status, 2);
  EXPECT_NE(late.err.find("step 99999 is beyond"), std::string::npos) << late.err;
  EXPECT_EQ(late.out.find("\n42\n"), std::string::npos) << late.out;
  ::unlink(record.c_str());
  ::unlink(run.c_str());
}

TEST(LabProgram, ContinueReportsUnfinishedTasksAndTheRightAnswer) {
  const ProcessResult result = orrery("lab 4 --part 2", "step 1\ncontinue\n");
  const std::size_t undone = result.out.find("Left undone: \"n1's last entry is committed\"");
  ASSERT_NE(undone, std::string::npos) << result.out;
  const std::size_t answer = result.out.find("  The answer is ", undone);
  ASSERT_NE(answer, std::string::npos) << result.out;
  EXPECT_NE(result.out.find("Part 3 of 3", answer), std::string::npos) << result.out;
  const ProcessResult done = orrery("lab 4 --part 2", "show me\ncontinue\n");
  EXPECT_EQ(done.out.find("Left undone"), std::string::npos) << done.out;
}

TEST(LabProgram, TheTaskCommandRepeatsTheLabTaskWithItsOriginalNumbers) {
  const ProcessResult result = orrery("lab 13", "put cat 1\ntask\n");
  const std::size_t first = result.out.find("Task: Give cat the create_revision ");
  ASSERT_NE(first, std::string::npos) << result.out;
  const std::string text = result.out.substr(first, result.out.find('\n', first) - first);
  EXPECT_NE(result.out.find(text, first + 1), std::string::npos) << result.out;
  EXPECT_EQ(orrery("console", "task\n").err,
            "orrery: console:1:1: there is no lab task to work on; `orrery lab` lists the labs\n");
}

TEST(LabProgram, AQuestionExplainsTheExpectedInputAndAcceptsQuit) {
  for (const char* how : {"lab", "play"}) {
    Terminal terminal(text("{} {} '{}/labs/04-log-repair'", kProgram, how, ORRERY_SOURCE_DIR));
    ASSERT_TRUE(terminal.shows("your choice"));
    terminal.type("crash n1");
    ASSERT_TRUE(terminal.shows("Expected a number from 1 to 3."));
    terminal.type(" quit ");
    EXPECT_EQ(terminal.end(), 0);
    EXPECT_FALSE(terminal.shows("Task: ", std::chrono::milliseconds(1)));
  }
}

TEST(LabProgram, AQuestionFollowsItsEvidenceAndAllowsReadOnlyCommands) {
  Terminal terminal(text("{} lab 4 --part 2 --record {}", kProgram, scratch("evidence.json")));
  ASSERT_TRUE(terminal.shows("> show logs"));
  ASSERT_TRUE(terminal.shows("your answer"));
  terminal.type("print count(members) + 100");
  ASSERT_TRUE(terminal.shows("107"));
  EXPECT_TRUE(terminal.shows("your answer"));
}

TEST(LabProgram, PipedInputSeesAnAnswerOnlyOnceTheQuestionNoLongerCounts) {
  EXPECT_EQ(orrery("lab 14", "show members\n").out.find("The answer is"), std::string::npos);
  const std::string record = scratch("piped.json");
  for (const auto& [typed, score] : {std::pair{"show members\nanswer 2\n", "Part 1: 1 of 3"},
                                     std::pair{"step\nanswer 2\n", "Part 1: 0 of 3"}}) {
    EXPECT_EQ(orrery("lab 14 --record " + record, typed).status, 0);
    EXPECT_NE(orrery("grade 14 " + record).out.find(score), std::string::npos) << typed;
    ::unlink(record.c_str());
  }
}

TEST(LabProgram, AnOpenGoalSaysThatItsResultIsOnItsWayOrWasRunPast) {
  EXPECT_NE(orrery("lab 1 --part 3", "watch hello --rev=6\n").out.find("on its way"),
            std::string::npos);
  EXPECT_EQ(orrery("lab 1 --part 3", "watch hello --rev=5\n").out.find("on its way"),
            std::string::npos);
  EXPECT_NE(orrery("lab 4", "drop n1->n3 MsgApp\nrun 1s\n").out.find("The goal held at step"),
            std::string::npos);
}

TEST(LabProgram, PlayOnATerminalMentionsHowToSolveTheLabYourself) {
  const std::string text = "to solve them yourself";
  Terminal terminal(kProgram + " play '" + ORRERY_SOURCE_DIR + "/labs/04-log-repair'");
  EXPECT_TRUE(terminal.shows(text));
  EXPECT_TRUE(terminal.shows("For each follower, the leader tracks"));
  EXPECT_EQ(orrery("play 4").out.find(text), std::string::npos);
}

TEST(LabProgram, AViolatedInvariantIsReportedAtTheEndOfAScript) {
  const std::string file = scratch("broken.crank");
  ASSERT_TRUE(platform::write_file(file,
                                   "cluster 3 --bug auth_ops_skip_ci_save --seed 2\nsettle\n"
                                   "put a 1\nsettle\nrole add r\nsettle\nrun 200ms\n"));
  const ProcessResult result = orrery("play " + file);
  EXPECT_EQ(result.status, 1);
  const std::size_t at = result.err.find("An invariant was violated: CiCoupled, at step ");
  ASSERT_NE(at, std::string::npos) << result.err;
  EXPECT_NE(result.err.find("To see it: orrery console " + file, at), std::string::npos)
      << result.err;
  EXPECT_NE(orrery("play --json " + file).out.find("\"broken\":[\"CiCoupled\"]}"),
            std::string::npos);
  EXPECT_EQ(orrery("play 1").err.find("An invariant was violated"), std::string::npos);
  ASSERT_TRUE(platform::write_file(file, "cluster 3\nsettle\npartition n2\nput a 1\nsettle\n"));
  EXPECT_EQ(orrery("play " + file).err.find("An invariant was violated"), std::string::npos);
  ::unlink(file.c_str());
}

// A line that is typed before the prompt shows is echoed by the terminal, and Ctrl-C throws it away: each waits.
TEST(LabProgram, CtrlCStopsTheRunningCommandAndKeepsTheClusterState) {
  Terminal terminal(kProgram + " console");
  ASSERT_TRUE(terminal.shows("Three members wait for your commands."));
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("put hello world1");
  ASSERT_TRUE(terminal.shows("OK"));
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("always slow: count(members) == 3");
  ASSERT_TRUE(terminal.shows("\n"));
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("run 9000000s");
  ASSERT_TRUE(terminal.shows("run 9000000s"));
  ASSERT_TRUE(terminal.computes(std::chrono::milliseconds(100))) << terminal.shown();
  terminal.press('\x03');
  ASSERT_TRUE(terminal.shows("stopped at step ")) << terminal.shown();
  // And at the prompt it gives up the line alone.
  ASSERT_TRUE(terminal.shows("> "));
  terminal.press('x');
  ASSERT_TRUE(terminal.shows("x"));
  terminal.press('\x03');
  EXPECT_TRUE(terminal.shows("> "));
  terminal.type("expect rev(n1) == 77");
  EXPECT_TRUE(terminal.shows("expectation failed:")) << terminal.shown();
  terminal.type("get hello");
  EXPECT_TRUE(terminal.shows("world1"));
  terminal.type("quit");
  EXPECT_EQ(terminal.end(), 0);
}

TEST(LabProgram, CtrlCAlsoSkipsTheRemainingCommandsOnTheLine) {
  Terminal terminal(kProgram + " console");
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("always slow: count(members) == 3");
  ASSERT_TRUE(terminal.shows("\n"));
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("run 9000000s; etcdctl put hello world1");
  ASSERT_TRUE(terminal.computes(std::chrono::milliseconds(100))) << terminal.shown();

  terminal.press('\x03');

  ASSERT_TRUE(terminal.shows("stopped at step ")) << terminal.shown();
  ASSERT_TRUE(terminal.shows("> "));
  terminal.type("print rev(n1) + 100");
  EXPECT_TRUE(terminal.shows("\n101\r")) << terminal.shown();
}

// Ctrl-S blocks the terminal's output, so Ctrl-C finds the line editor in the middle of a write.
TEST(LabProgram, CtrlCDuringABlockedTerminalWriteCausesNoOutputError) {
  Terminal terminal(kProgram + " console");
  ASSERT_TRUE(terminal.shows("> "));
  terminal.press('y');
  ASSERT_TRUE(terminal.shows("y"));
  terminal.press('\x13');
  terminal.press('z');
  EXPECT_FALSE(terminal.shows("z", std::chrono::milliseconds(200)));

  terminal.press('\x03');

  ASSERT_TRUE(terminal.shows("> ")) << terminal.shown();
  terminal.type("quit");
  EXPECT_EQ(terminal.end(), 0) << terminal.shown();
}

TEST(LabProgram, CtrlCAtAnyMomentNeverEndsTheConsole) {
  Terminal terminal(kProgram + " console");
  ASSERT_TRUE(terminal.shows("> "));
  for (int round = 0; round < 20; ++round) {
    terminal.type("run 1ms");
    for (int press = 0; press < 20; ++press) {
      terminal.press('\x03');
      std::this_thread::sleep_for(std::chrono::microseconds(137));
    }
  }
  // The last Ctrl-C may still take what follows it at once.
  bool is_there = false;
  for (int tries = 0; tries < 20 && !is_there; ++tries) {
    terminal.type("print 40 + 2");
    is_there = terminal.shows("\n42", std::chrono::milliseconds(500));
  }
  EXPECT_TRUE(is_there);
  terminal.type("quit");
  EXPECT_EQ(terminal.end(), 0) << terminal.shown();
}

TEST(LabProgram, AFileOfAnyNameAndEncodingIsGradedAndItsFailureOpensWithoutEarlierGrading) {
  const platform::TempDirectory home;
  const std::string file = home.folder() + "/Save Index (1).CPP.txt";
  ASSERT_TRUE(platform::write_file(
      file,
      "#include \"server/consistent_index.h\"\r\nnamespace orrery::server {\r\n"
      "bool must_save_index(const EndingEntry& entry) {  // \xd5\xc5\r\n"
      "  return entry.request != nullptr;\r\n}\r\n}\r\n"));

  const ProcessResult result =
      orrery(text("grade 18 '{}' --see 1 --save '{}/runs'", file, home.folder()), "echo OPENED\n");

  EXPECT_NE(result.out.find("OPENED\n"), std::string::npos) << result.out << result.err;
}

TEST(LabProgram, TheReplayOfASecondVoteShowsTheFirstToo) {
  const platform::TempDirectory home;
  std::string code = platform::read_file(ORRERY_SOURCE_DIR "/labs/03-voting/key/vote.cc").value();
  const std::string check = "raft.vote == kNobody && ";
  ASSERT_TRUE(
      platform::write_file(home.folder() + "/vote.cc", code.erase(code.find(check), check.size())));

  const ProcessResult result =
      orrery(text("grade 3 '{0}/vote.cc' --see 1 --save '{0}/runs'", home.folder()));

  EXPECT_NE(result.out.find("casts its first vote of term 2, for itself"), std::string::npos)
      << result.out << result.err;
}

TEST(LabProgram, CtrlCDuringGradingLeavesNoTemporaryFiles) {
  const platform::TempDirectory temporary;
  const auto comes_true = [](const auto& condition) {
    for (int tries = 0; tries < 3'000 && !condition(); ++tries)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return condition();
  };
  const auto is_in_use = [&](const std::string& name) {
    return !platform::names_in(temporary.folder() + "/" + name).empty();
  };
  Terminal terminal(text("env TMPDIR='{}' {} grade 3 '{}/labs/03-voting/key/vote.cc'",
                         temporary.folder(), kProgram, ORRERY_SOURCE_DIR));
  ASSERT_TRUE(comes_true(
      [&] { return std::ranges::any_of(platform::names_in(temporary.folder()), is_in_use); }));

  terminal.press('\x03');

  EXPECT_TRUE(comes_true([&] { return platform::names_in(temporary.folder()).empty(); }));
}

}  // namespace
}  // namespace orrery
