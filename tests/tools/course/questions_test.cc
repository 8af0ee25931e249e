// Tests that the script for each common question about etcd plays, meets its expectations and marks its key step.
#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/faq.h"
#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

std::vector<Question> questions() {
  std::filesystem::current_path(ORRERY_SOURCE_DIR);
  auto out = all_questions();
  for (Question& one : out) one.file = std::filesystem::absolute(one.file);
  return out;
}

TEST(Questions, AreNumberedWithoutAGapAndEndWithAQuestionMark) {
  const auto all = questions();
  ASSERT_GE(all.size(), 20U);
  for (std::size_t i = 0; i < all.size(); ++i) {
    EXPECT_EQ(all[i].number, static_cast<int>(i + 1)) << all[i].file;
    EXPECT_TRUE(all[i].text.ends_with('?')) << all[i].text;
  }
}

TEST(Questions, CanBeLookedUpByNumberNameOrPartOfTheirText) {
  const auto all = questions();
  for (const char* query : {"1", "two-leaders", "Can there be two leaders?", "TWO leaders"}) {
    const auto found = find_question(query, all);
    ASSERT_TRUE(found) << query << ": " << found.error().detail;
    EXPECT_EQ(found->number, 1) << query;
  }
  EXPECT_NE(find_question("why", all).error().detail.find("more than one"), std::string::npos);
  EXPECT_NE(find_question("21", all).error().detail.find("`orrery ask` lists the questions"),
            std::string::npos);
  EXPECT_FALSE(find_question("", all));
}

// Each expects what it says, so one that plays to its end has told the truth.
TEST(Questions, EveryQuestionsScriptMeetsItsExpectationsAndMarksItsKeyStep) {
  const auto all = questions();
  const auto folder =
      std::filesystem::temp_directory_path() / text("orrery-questions-{}", ::getpid());
  std::filesystem::create_directories(folder);
  std::filesystem::current_path(folder);  // some write a member's disk
  for (const Question& one : all) {
    auto play = ScriptPlayer::open(one.file);
    ASSERT_TRUE(play) << play.error().detail;
    while (!play->done()) {
      const LabScene scene = play->next();
      ASSERT_FALSE(scene.outcome.error) << scene.outcome.error->detail;
    }
    EXPECT_GE(play->held(), 1U) << one.file;
    EXPECT_TRUE(script::find_mark(play->session().interpreter(), "here").has_value()) << one.file;
  }
  std::filesystem::current_path(ORRERY_SOURCE_DIR);
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace orrery::course
