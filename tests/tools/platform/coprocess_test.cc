// Tests an external program that answers line by line: its limits and how it ends.
#include "platform/sandbox/coprocess.h"

#include <filesystem>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "platform/sandbox/seccomp_filter.h"

namespace orrery::platform {
namespace {

class Coprocesses : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!why_not_sandboxed().empty()) GTEST_SKIP() << why_not_sandboxed();
  }

  // A shell is a program that reads and prints, too.
  static Coprocess shell(const std::string& script, const Coprocess::Limits& limits = {}) {
    auto out = Coprocess::start({"/bin/sh", "-c", script}, limits);
    EXPECT_TRUE(out) << out.error().detail;
    return std::move(out).value();
  }
};

TEST_F(Coprocesses, AnswerEachLineAndKeepStderrSeparate) {
  Coprocess echo = shell("while read -r line; do echo \"$line!\"; echo beside >&2; done");

  EXPECT_EQ(echo.ask("a\n", 1).lines, std::vector<std::string>{"a!"});
  const Coprocess::Answers two = echo.ask("b\nc\n", 2);
  EXPECT_EQ(two.lines, (std::vector<std::string>{"b!", "c!"}));
  EXPECT_NE(two.beside.find("beside"), std::string::npos);
}

// The last two writes come while the reader is still busy with the long answer.
TEST_F(Coprocesses, ReturnTheStderrThatPrecedesTheEndOfAnAnswer) {
  Coprocess echo =
      shell("while read -r line; do printf %0100000d 0; echo \"$line\" >&2; echo; done");

  for (int i = 0; i < 1'000; ++i) {
    const std::string line = std::to_string(i) + "\n";
    ASSERT_EQ(echo.ask(line, 1).beside, line);
  }
}

TEST_F(Coprocesses, AnswerEveryLineOfAnInputLargerThanThePipeBuffer) {
  Coprocess echo = shell("while read -r line; do echo \"$line\"; done");
  std::string lines;
  for (int i = 0; i < 5'000; ++i) lines += "a line of some forty characters, and more\n";

  EXPECT_EQ(echo.ask(lines, 5'000).lines.size(), 5'000U);
}

TEST_F(Coprocesses, ReportTheirExitStatusAndLastStderr) {
  Coprocess one = shell("read -r line; echo why >&2; exit 3");

  const Coprocess::Answers end = one.ask("a\n", 1);

  EXPECT_TRUE(end.has_ended);
  EXPECT_EQ(end.how, ProcessEnd::Exited);
  EXPECT_EQ(end.status, 3);
  EXPECT_EQ(end.beside, "why\n");
}

TEST_F(Coprocesses, AreKilledWhenTheyExceedCpuIdleOrOutputLimits) {
  const Coprocess::Limits little_time{.cpu_ms = 40, .idle_ms = 20'000};
  const Coprocess::Limits short_timeout{.cpu_ms = 20'000, .idle_ms = 40};
  const Coprocess::Limits small_limits{.line = 1000};

  EXPECT_EQ(shell("while :; do :; done", little_time).ask("a\n", 1).how, ProcessEnd::OutOfTime);
  EXPECT_EQ(shell("read -r a; read -r b", short_timeout).ask("a\n", 1).how, ProcessEnd::Waited);
  EXPECT_EQ(
      shell("while :; do printf aaaaaaaaaaaaaaaaaaaaaa; done", small_limits).ask("a\n", 1).how,
      ProcessEnd::Talked);
}

TEST_F(Coprocesses, TheCpuLimitHoldsWhateverTheyDoWithTheirStreams) {
  const Coprocess::Limits little_time{.cpu_ms = 40, .idle_ms = 20'000};

  for (const char* script : {"while :; do echo here >&2; done", "exec 2>&-; while :; do :; done",
                             "exec >&-; while :; do :; done"}) {
    EXPECT_EQ(shell(script, little_time).ask("a\n", 1).how, ProcessEnd::OutOfTime) << script;
  }
}

TEST_F(Coprocesses, ACoprocessThatExitsBetweenRequestsReportsItsExitStatus) {
  Coprocess one = shell("read -r line; exec <&-; echo once; exit 3");
  ASSERT_EQ(one.ask("a\n", 1).lines.size(), 1U);

  const Coprocess::Answers end = one.ask("b\n", 1);

  EXPECT_TRUE(end.has_ended);
  EXPECT_EQ(end.status, 3);
}

TEST_F(Coprocesses, CannotCreateAFileFromASubshell) {
  const std::string file = ::testing::TempDir() + "/companion";
  std::filesystem::remove(file);
  Coprocess one = shell("read -r line; (echo x > " + file + "); echo still there");

  (void)one.ask("a\n", 1);

  EXPECT_FALSE(std::filesystem::exists(file));
}

}  // namespace
}  // namespace orrery::platform
