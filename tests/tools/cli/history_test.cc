// Tests that `orrery check-history` checks a client history and explains its verdict.
#include <filesystem>
#include <map>
#include <sstream>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;

const std::string kPublic = std::string(ORRERY_SOURCE_DIR) + "/../shared/histories";

// Lines of Jepsen's log, without what stands before the process.
ProcessResult judged(const std::string& lines, const std::string& flags = "") {
  const std::string file = scratch("history");
  std::istringstream in(lines);
  std::string out;
  for (std::string line; std::getline(in, line);) out += "INFO  jepsen.util - " + line + "\n";
  EXPECT_TRUE(platform::write_file(file, out));
  ProcessResult result = orrery(text("check-history {} {}", file, flags));
  std::filesystem::remove(file);
  return result;
}

TEST(CheckHistory, AReadThatOverlapsAWriteMaySeeTheNewValue) {
  const ProcessResult result = judged(
      "0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 1\n2 :invoke :read nil\n2 :ok :read 1\n"
      "0 :ok :write 1\n");

  EXPECT_EQ(result.status, 0);
  EXPECT_THAT(result.out, HasSubstr("linearizable: a valid order exists for 3 operations"));
}

TEST(CheckHistory, AStaleReadIsReportedWithThePossibleValues) {
  const ProcessResult result = judged(
      "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n"
      "1 :invoke :read nil\n1 :ok :read 1\n");

  EXPECT_EQ(result.status, 1);
  EXPECT_THAT(result.out,
              HasSubstr("process 1 reads 1 (lines 5 to 6): the value could only have been 2"));
}

TEST(CheckHistory, ATimedOutWriteMayTakeEffectLateButCannotBeUndone) {
  const std::string begin = "0 :invoke :write 1\n0 :info :write :timed-out\n1 :invoke :read nil\n";
  EXPECT_EQ(judged(begin + "1 :ok :read nil\n1 :invoke :read nil\n1 :ok :read 1\n").status, 0);
  EXPECT_EQ(judged(begin + "1 :ok :read 1\n1 :invoke :read nil\n1 :ok :read nil\n").status, 1);
}

TEST(CheckHistory, ACompareAndSwapResultMustMatchTheRegister) {
  const std::string begin = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :cas [1 3]\n";
  EXPECT_EQ(judged(begin + "1 :ok :cas [1 3]\n0 :invoke :read nil\n0 :ok :read 3\n").status, 0);
  EXPECT_EQ(judged(begin + "1 :fail :cas [1 3]\n").status, 1);
}

TEST(CheckHistory, KeysAreCheckedIndependently) {
  const std::string file = scratch("keys");
  ASSERT_TRUE(
      platform::write_file(file,
                           "{:process 0, :type :invoke, :f :append, :key \"a\", :value \"x\"}\n"
                           "{:process 0, :type :ok, :f :append, :key \"a\", :value \"x\"}\n"
                           "{:process 1, :type :invoke, :f :get, :key \"b\", :value nil}\n"
                           "{:process 1, :type :ok, :f :get, :key \"b\", :value \"x\"}\n"));

  const ProcessResult result = orrery("check-history --json " + file);

  EXPECT_EQ(result.status, 1);
  EXPECT_THAT(result.out, HasSubstr(R"("key":"a","verdict":"linearizable")"));
  EXPECT_THAT(result.out, HasSubstr(R"("key":"b","verdict":"not linearizable")"));
  EXPECT_THAT(result.out, HasSubstr("no operation had written that value"));
  std::filesystem::remove(file);
}

TEST(CheckHistory, ReachingTheMemoryLimitIsReportedAsUndecided) {
  // Writes that all overlap, and a read that fits none of them: every order must be tried.
  std::string lines;
  for (int i = 0; i < 26; ++i) lines += text("{} :invoke :write {}\n", i, i);
  lines += "90 :invoke :read nil\n90 :ok :read 99\n";
  for (int i = 0; i < 26; ++i) lines += text("{} :ok :write {}\n", i, i);

  const ProcessResult result = judged(lines, "--memory 1 --seconds 20");

  EXPECT_EQ(result.status, 3);
  EXPECT_THAT(result.out, HasSubstr("not decided: the search limit was reached"));
  EXPECT_THAT(result.out, HasSubstr("it could not be checked within 1 MB (--memory)"));
}

TEST(CheckHistory, AFileSavedOnWindowsIsRead) {
  const std::string file = scratch("windows");
  std::string utf16 = "\xff\xfe";
  for (const char c : std::string("[{:process 0, :type :invoke, :f :write, :value 1}\r\n"
                                  " {:process 0, :type :ok, :f :write, :value 1}]\r\n")) {
    utf16 += std::string{c, '\0'};
  }
  ASSERT_TRUE(platform::write_file(file, utf16));

  EXPECT_THAT(orrery("check-history " + file).out,
              HasSubstr("a valid order exists for 1 operation"));
  std::filesystem::remove(file);
}

TEST(CheckHistory, AnInvalidHistoryIsRefusedWithItsPosition) {
  EXPECT_EQ(judged("1 :ok :read 4\n").status, 2);
  EXPECT_THAT(
      judged("1 :ok :read 4\n").err,
      HasSubstr(":1: the history has a response for process 1 without an earlier invocation"));
  const ProcessResult other = orrery("check-history README.md");
  EXPECT_EQ(other.status, 2);
  EXPECT_THAT(other.err, HasSubstr("not a history of client operations"));
}

TEST(CheckHistory, PublicHistoriesGetTheirExpectedLinearizabilityVerdicts) {
  if (!platform::file_exists(kPublic + "/expected.tsv")) {
    GTEST_SKIP() << "no " << kPublic << ": see docs/contributing/tests.md, External test data";
  }
  std::istringstream expected(platform::read_file(kPublic + "/expected.tsv").value_or(""));
  for (std::string line; std::getline(expected, line);) {
    const std::string file = line.substr(0, line.find('\t'));
    EXPECT_EQ(orrery(text("check-history {}/{}", kPublic, file)).status,
              line.ends_with("yes") ? 0 : 1)
        << file;
  }
}

}  // namespace
}  // namespace orrery
