// Tests that a constant or unchanged function earns at most a quarter of the points, and what else an edition changed.
#include <algorithm>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "course/function_grader/exercise_source.h"
#include "course/function_grader/submission.h"
#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery::course::function_grader {
namespace {

Lab lab_with_exercise(const Task& task) {
  const std::vector<Lab> labs = labs_in(ORRERY_SOURCE_DIR "/labs");
  return *std::ranges::find_if(
      labs, [&](const Lab& one) { return platform::file_exists(given_file(one.folder, task)); });
}

CodeGrade grade_statement(const Task& task, std::string_view statement, std::uint32_t edition = 0) {
  const std::string file = given_file(lab_with_exercise(task).folder, task);
  const platform::TempDirectory scratch;
  const auto program =
      Executable::make(task, file, with_statement(*platform::read_file(file), task, statement),
                       scratch.folder(), {.edition = edition});
  EXPECT_TRUE(program) << program.error().detail;
  return program ? program->grade() : CodeGrade();
}

class TrivialFunctions : public testing::TestWithParam<std::size_t> {};

TEST_P(TrivialFunctions, PassTheListedChecksAndEarnAtMostAQuarter) {
  const Task& task = all_tasks()[GetParam()];
  EXPECT_LE(task.strict_edition, LabProgress::open(lab_with_exercise(task).folder)->edition());
  for (const GradedPoint& point : task.points) {
    EXPECT_LE(point.added.edition, LabProgress::open(lab_with_exercise(task).folder)->edition());
  }
  for (const TrivialFunction& one : task.trivial) {
    const CodeGrade grade = grade_statement(task, one.statement);
    EXPECT_EQ(grade.passes, one.passes) << task.name << ": " << one.statement;
    EXPECT_LE(4 * grade.points, grade.max_points) << task.name << ": " << one.statement;
  }
}

INSTANTIATE_TEST_SUITE_P(Lab, TrivialFunctions, testing::Range<std::size_t>(0, all_tasks().size()),
                         [](const auto& one) { return std::string(all_tasks()[one.param].name); });

TEST(TrivialFunction, IsRecognizedByWhatItDoesAndKeepsItsPointsInAnEarlierEdition) {
  const Task& task = *find_task("save_index");
  constexpr std::string_view kDisguised = "return entry.changed_keys + 1 > 0;";

  const CodeGrade today = grade_statement(task, kDisguised);

  EXPECT_EQ(today.points, 1U);
  ASSERT_FALSE(today.lost.empty());
  EXPECT_THAT(today.lost.back().why, testing::HasSubstr("`return true;`"));
  EXPECT_EQ(grade_statement(task, kDisguised, 3).points, 6U);
}

TEST(StudentException, IsReportedAsOne) {
  const CodeGrade grade = grade_statement(*find_task("allows"), "std::vector<int>().at(1);");

  ASSERT_FALSE(grade.lost.empty());
  EXPECT_THAT(grade.lost.front().why, testing::StartsWith("The function threw an exception: "));
}

// The solution of lab 13, with `mistake` before it keeps the revision `newest` of the generation `all`.
std::string survivors_with(std::string_view mistake) {
  return text(R"(
    for (std::size_t i = 0; i < generations_.size(); ++i) {{
      const auto& all = generations_[i].revisions;
      std::optional<Revision> newest;
      for (const Revision r : all) {{
        if (r.main <= at) newest = r;
      }}
      const bool is_deletion = newest && !is_last(i) && *newest == all.back();
      {}
      if (newest && (!is_deletion || newest->main == at)) kept.push_back(*newest);
    }})",
              mistake);
}

TEST(SeveralChangesInOneRevision, CountFromTheEditionThatAddedThem) {
  for (const char* mistake :
       {"for (const Revision r : all) if (is_deletion && r.main == at && r != *newest) "
        "kept.push_back(r);",
        "if (is_deletion && !kept.empty()) continue;"}) {
    const Task& task = *find_task("survivors");
    EXPECT_LT(grade_statement(task, survivors_with(mistake)).points, 8U) << mistake;
    EXPECT_EQ(grade_statement(task, survivors_with(mistake), 4).points, 8U) << mistake;
  }
}

TEST(StudentsFailedAssertion, IsNoErrorInOrrery) {
  for (const std::uint32_t edition : {0U, 4U}) {
    const CodeGrade grade = grade_statement(
        *find_task("survivors"), survivors_with("if (all.front().main > at) break;"), edition);
    EXPECT_FALSE(grade.lost.empty());
    for (const LostRule& lost : grade.lost) {
      EXPECT_THAT(lost.why, testing::Not(testing::HasSubstr("Orrery")));
    }
  }
}

TEST(ManyRanges, CountFromTheEditionThatAddedThem) {
  constexpr std::string_view kFirstEight = R"(
    Blob uncovered = wanted.begin;
    int seen = 0;
    for (const auto& entry : type == rpc::PermissionType::Write ? writable : readable) {
      if (++seen > 8 || uncovered < entry.range.begin) break;
      if (entry.range.end.empty()) return true;
      if (uncovered < entry.range.end) uncovered = entry.range.end;
      if (!wanted.end.empty() && wanted.end <= uncovered) return true;
    })";

  EXPECT_EQ(grade_statement(*find_task("allows"), kFirstEight).passes, "+--++++");
  EXPECT_EQ(grade_statement(*find_task("allows"), kFirstEight, 3).points, 7U);
}

}  // namespace
}  // namespace orrery::course::function_grader
