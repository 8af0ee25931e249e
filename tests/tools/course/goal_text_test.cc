// Tests that a task's goal is described in sentences.
#include "course/scoring/goal_text.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "script/console/show/unmet_goals.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

std::string goal_text(std::string_view condition) {
  const auto read = script::parse_invariant(condition);
  EXPECT_TRUE(read) << condition;
  return describe_goal(*read);
}

TEST(GoalText, GoalsAreDescribedInPlainSentences) {
  EXPECT_EQ(goal_text("leader == n3"), "n3 is the leader");
  EXPECT_EQ(goal_text("all m: m.value(\"hello\") == \"world1\""),
            "every member has hello = world1");
  EXPECT_EQ(goal_text("not any m: m.exists(\"ticket\")"), "no member has the key ticket");
  EXPECT_EQ(goal_text("all m: m.vote == m"), "every member has voted for itself");
  EXPECT_EQ(goal_text("any w in watches: w.revisions == [2, 3] and w.pool == synced"),
            "some watch has received revisions 2 and 3 and it is synced");
  EXPECT_EQ(goal_text("count(m.status == down) == 2"), "2 members are down");
  EXPECT_EQ(goal_text("any m in [n1, n2]: m.role == leader"),
            "one of n1 and n2 is in the leader role");
  EXPECT_EQ(goal_text("all m in [n3]: m.role == leader and m.value(\"hello\") == \"world1\""),
            "n3 is in the leader role and it has hello = world1");
  EXPECT_EQ(goal_text("c1.answers == 1"), "c1 has received 1 response");
  EXPECT_EQ(goal_text("n1.last < n2.last"),
            "the last entry of n1's log is less than the last entry of n2's log");
}

// Later editions name their goals, which the lab check enforces.
TEST(GoalText, EveryGoalOfTheLabsFirstEditionsHasASentence) {
  std::size_t seen = 0;
  for (const Lab& lab : labs_in(ORRERY_SOURCE_DIR "/labs")) {
    const std::string first = lab.folder + "/key/edition-1";
    if (!platform::folder_exists(first)) continue;
    const auto course = LabProgress::open(first);
    ASSERT_TRUE(course) << lab.name;
    for (const Part& part : course->parts()) {
      // A named goal shows its name instead of a generated sentence.
      if (std::ranges::none_of(part.task.goals(), &std::string::empty, &TaskGoal::name)) continue;
      for (const TaskGoal& goal : part.task.goals()) {
        for (const script::Expression& one : conditions_in(goal.condition)) {
          const std::string description = describe_goal(one);
          ++seen;
          for (const char* mark : {"==", "!=", "(m", "m.", "w.", "  ", "this"}) {
            EXPECT_EQ(description.find(mark), std::string::npos)
                << script::to_text(one) << ": " << description;
          }
        }
      }
    }
  }
  EXPECT_GT(seen, 80U);
}

}  // namespace
}  // namespace orrery::course
