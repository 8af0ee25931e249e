// Tests grading correct, plausibly wrong and harmful submissions.
#include "course/function_grader/submission.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery::course::function_grader {
namespace {

namespace fs = std::filesystem;

const std::string kLabs = ORRERY_SOURCE_DIR "/labs";

// The folder of the lab that hands this function out.
fs::path lab_of(const Task& task) {
  for (const auto& lab : fs::directory_iterator(kLabs)) {
    const fs::path file = lab.path() / "hand-out" / (std::string(task.name) + ".cc");
    if (fs::exists(file)) return lab.path();
  }
  return {};
}

// `kind` is "right" or "wrong".
std::vector<std::string> solutions_of(const Task& task, const char* kind) {
  std::vector<std::string> out;
  for (const auto& file : fs::directory_iterator(lab_of(task) / "key" / kind)) {
    if (file.path().filename().string().starts_with(std::string(task.name) + "-")) {
      out.push_back(file.path().string());
    }
  }
  return out;
}

class Functions : public testing::TestWithParam<const Task*> {};

TEST_P(Functions, TheSolutionGetsEveryPointAndTheStarterCodeDoesNot) {
  const fs::path lab = lab_of(*GetParam());
  const std::string name = std::string(GetParam()->name) + ".cc";

  const auto key = grade_submission(*GetParam(), lab / "key" / name);
  const auto begun = grade_submission(*GetParam(), lab / "hand-out" / name);

  ASSERT_TRUE(key) << key.error().detail;
  ASSERT_TRUE(begun) << begun.error().detail;
  for (const LostRule& lost : key->lost) ADD_FAILURE() << lost.rule << ": " << lost.why;
  EXPECT_LT(begun->points, begun->max_points);
}

TEST_P(Functions, SolutionsOfAnotherDesignGetEveryPoint) {
  const std::vector<std::string> answers = solutions_of(*GetParam(), "right");
  EXPECT_FALSE(answers.empty());
  for (const std::string& answer : answers) {
    const auto grade = grade_submission(*GetParam(), answer);
    ASSERT_TRUE(grade) << grade.error().detail;
    for (const LostRule& lost : grade->lost) ADD_FAILURE() << answer << ": " << lost.why;
  }
}

// Their cases say what is wrong, and no cluster comes so far: a leader's message never ends before the follower's
// entries contradict it, no transaction creates a key that it deletes, and who takes a lost watcher crashes at once.
const std::set<std::string> kWithoutHarm{"repair-boasts.cc", "repair-commits.cc",
                                         "catch_up-gone.cc", "survivors-first-life.cc"};

TEST_P(Functions, EachWrongSolutionLosesDifferentPointsAndAnyReplayShowsWhyWithinThirtySteps) {
  std::map<std::set<std::string>, std::string> patterns;
  const std::vector<std::string> answers = solutions_of(*GetParam(), "wrong");
  int shown = 0;
  for (const std::string& answer : answers) {
    const auto grade = grade_submission(*GetParam(), answer);
    ASSERT_TRUE(grade) << answer << ": " << grade.error().detail;
    std::set<std::string> lost;
    std::size_t runs = 0;
    for (const LostRule& one : grade->lost) {
      lost.insert(one.rule);
      EXPECT_FALSE(one.why.empty());
      EXPECT_LE(one.presses, 30U) << answer << ": " << one.rule;
      runs += one.harm.empty() ? 0U : 1U;
    }
    EXPECT_FALSE(lost.empty()) << answer << " is wrong and loses nothing";
    shown += runs == 0 ? 0 : 1;
    EXPECT_EQ(runs == 0, kWithoutHarm.contains(fs::path(answer).filename().string())) << answer;
    const auto [same, is_new] = patterns.emplace(lost, answer);
    EXPECT_TRUE(is_new) << answer << " loses the same points as " << same->second;
  }
  EXPECT_GE(shown, 5);
}

std::vector<const Task*> each_task() {
  std::vector<const Task*> out;
  for (const Task& task : all_tasks()) out.push_back(&task);
  return out;
}

INSTANTIATE_TEST_SUITE_P(Lab, Functions, testing::ValuesIn(each_task()),
                         [](const auto& one) { return std::string(one.param->name); });

// A commit rule that does something else first.
Result<CodeGrade> grade_with(const std::string& operation, const std::string& more = "") {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/commit.cc";
  const std::string source = "#include \"raft/replication.h\"\n" + more +
                             "namespace orrery::raft {\n"
                             "bool maybe_commit(State& raft, const Io&) {\n  " +
                             operation + "\n  return raft.term == Term(0);\n}\n}\n";
  EXPECT_TRUE(platform::write_file(file, source).has_value());
  return grade_submission(*find_task("commit"), file);
}

std::string first_reason(const Result<CodeGrade>& grade) {
  if (!grade) return grade.error().detail;
  return grade->lost.empty() ? "" : grade->lost.front().why;
}

TEST(BadSubmission, ACompileFailureReportsTheFirstErrorAndItsSourceLine) {
  const auto grade = grade_with("retrun 1;");

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("commit.cc:4: 'retrun' was not declared"), std::string::npos)
      << grade.error().detail;
  EXPECT_TRUE(grade.error().detail.ends_with("\n    retrun 1;")) << grade.error().detail;
}

TEST(BadSubmission, TheStudentsOwnWordsAreNotTakenForTheCompilers) {
  const auto grade = grade_with(
      R"(static_assert(false, "CPU time limit, out of memory");  // cannot find -l /commit.cc.o)");

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("commit.cc:4: static assertion failed"), std::string::npos)
      << grade.error().detail;
}

TEST(BadSubmission, AMissingFunctionIsNamedInTheError) {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/commit.cc";
  ASSERT_TRUE(platform::write_file(file, "int one() { return 1; }\n").has_value());

  const auto grade = grade_submission(*find_task("commit"), file);

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("does not define the function maybe_commit"),
            std::string::npos)
      << grade.error().detail;
}

// The key can be named relative to the include path, but it is not one of the core's headers.
TEST(BadSubmission, IncludingTheAnswerKeyIsRefused) {
  const auto grade = grade_with("",
                                "#include \"../labs/05-commit-rule/key/commit.cc\"\n"
                                "#define maybe_commit another\n");

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("key/commit.cc, but only the standard library"),
            std::string::npos)
      << grade.error().detail;
}

// The teacher has files that the student must not read.
class SecretFile : public testing::Test {
 protected:
  SecretFile() { EXPECT_TRUE(platform::write_file(path_, "hunter2 \"is\" a_secret\n")); }

  void expect_untold(const Result<CodeGrade>& grade) const {
    const std::string output = grade ? grade->printed : grade.error().detail;
    EXPECT_EQ(output.find("hunter2"), std::string::npos) << output;
    EXPECT_EQ(output.find("secret\""), std::string::npos) << output;
  }

  platform::TempDirectory scratch_;
  std::string path_ = scratch_.folder() + "/secret";
};

TEST_F(SecretFile, IsNotLeakedThroughAnInclude) {
  const auto grade = grade_with("", "#include \"" + path_ + "\"\n");

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("the file includes " + path_), std::string::npos)
      << grade.error().detail;
  expect_untold(grade);
}

TEST_F(SecretFile, CannotBeEmbeddedInASubmissionWithIncbin) {
  const auto grade = grade_with(
      "extern const char told[]; std::puts(told);",
      "#include <cstdio>\nasm(\".data\\ntold: .incbin \\\"" + path_ + "\\\"\\n.byte 0\");\n");

  EXPECT_FALSE(grade);
  expect_untold(grade);
}

TEST_F(SecretFile, CannotBeReadByASubmissionsStaticInitializer) {
  const auto grade = grade_with(
      "",
      "#include <cstdio>\n#include <fstream>\n#include <string>\nstatic const int kTold = [] {\n"
      "  std::ifstream in(\"" +
          path_ +
          "\"); std::string all; std::getline(in, all);\n"
          "  std::printf(\"read %s.\\n\", all.c_str()); std::fflush(stdout); return 1; }();\n");

  ASSERT_TRUE(grade) << grade.error().detail;
  EXPECT_TRUE(grade->printed.starts_with("read .\n")) << grade->printed;
}

TEST(BadSubmission, CompilingGigabytesOfDataFailsWithAResourceLimitError) {
  const auto grade = grade_with("return all[1] == 0;", "char all[3'000'000'000] = {1};\n");

  ASSERT_FALSE(grade);
  EXPECT_NE(grade.error().detail.find("compiling the file takes more"), std::string::npos)
      << grade.error().detail;
}

struct Misbehavior {
  const char* name;
  const char* code;
  const char* includes;
  const char* message;
};

class BadOperation : public testing::TestWithParam<Misbehavior> {};

TEST_P(BadOperation, MisbehavingStudentCodeIsStoppedAndReportedAndGradingContinues) {
  const auto grade = grade_with(GetParam().code, GetParam().includes);

  EXPECT_NE(first_reason(grade).find(GetParam().message), std::string::npos) << first_reason(grade);
  ASSERT_TRUE(grade);
  EXPECT_EQ(grade->max_points, find_task("commit")->points.size());
}

constexpr const char* kNothing = "";

INSTANTIATE_TEST_SUITE_P(
    Submission, BadOperation,
    testing::Values(
        Misbehavior{"LoopsForEver", "for (volatile int i = 0;; i = i + 1) {}", kNothing,
                    "had not returned"},
        // Depending on the allocator, it aborts or throws; both messages name the memory.
        Misbehavior{"TakesAllMemory",
                    "std::vector<char*> all; while (true) all.push_back(new char[1 << 24]);",
                    "#include <vector>\n", "memory"},
        Misbehavior{"WritesAFile", "std::ofstream(\"/tmp/orrery-was-here\") << 1;",
                    "#include <fstream>\n", "tried to open or change a file"},
        Misbehavior{"OpensASocket",
                    "const int s = socket(AF_INET, SOCK_STREAM, 0); sockaddr_in a{}; "
                    "a.sin_family = AF_INET; "
                    "a.sin_port = htons(1); a.sin_addr.s_addr = htonl(INADDR_LOOPBACK); "
                    "connect(s, reinterpret_cast<sockaddr*>(&a), sizeof a);",
                    "#include <netinet/in.h>\n#include <sys/socket.h>\n", "tried to open a socket"},
        Misbehavior{"PrintsWithoutEnd", "while (true) std::puts(\"more and more\");",
                    "#include <cstdio>\n", "printed more than"},
        Misbehavior{"CallsItselfForEver",
                    "return maybe_commit(raft, Io{}) && raft.term == Term(1);", kNothing,
                    "crashed"}),
    [](const auto& one) { return std::string(one.param.name); });

TEST(Submission, ARangeSearchThatVisitsTheWholeTreeEarnsNothingForItsMatches) {
  const Task& task = *find_task("search");

  const auto grade = grade_submission(task, lab_of(task) / "key" / "wrong" / "search-both.cc");

  ASSERT_TRUE(grade) << grade.error().detail;
  EXPECT_EQ(grade->points, 1U) << "it skips only the subtrees that have ended";
}

TEST(Submission, GradingTheSameFileTwiceGivesTheSameGrade) {
  const std::string file = solutions_of(*find_task("vote"), "wrong").front();

  const auto once = grade_submission(*find_task("vote"), file);
  const auto again = grade_submission(*find_task("vote"), file);

  ASSERT_TRUE(once && again);
  EXPECT_EQ(*once, *again);
}

}  // namespace
}  // namespace orrery::course::function_grader
