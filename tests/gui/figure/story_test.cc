// Checks each bug's written story against Why?, and that the check refuses a story that tells something else.
#include "gui/session/figure/story.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "compat/bug_switches.h"
#include "course/bug_catalog/story_files.h"
#include "platform/files.h"
#include "tests/gui/figure/story_check.h"

namespace orrery::gui {
namespace {

class BugStory : public testing::TestWithParam<const server::BugRow*> {};

TEST_P(BugStory, AgreesWithWhy) {
  const bug_catalog::CatalogEntry entry = bug_catalog::entry_of(*GetParam());
  const auto story = open_story(bug_catalog::story_path(entry));
  ASSERT_TRUE(story) << story.error().detail;
  EXPECT_THAT(story_problems(*story, entry), testing::IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Bugs, BugStory, testing::ValuesIn(server::bugs_by_card()),
                         [](const auto& bug) { return std::string(bug.param->name); });

TEST(BugListings, IncludeTheFunctionsThatHideTheFault) {
  Figure story = open_story(bug_catalog::story_path(bug_catalog::entry_of(
                                server::row_of(server::Bug::TxnStripRangesOnNonproposer))))
                     .value();
  ASSERT_TRUE(story.use(0));
  std::vector<std::string> functions;
  functions.reserve(story.listings().size());
  for (const FigureListing& one : story.listings()) functions.push_back(one.function);
  EXPECT_THAT(functions, testing::ElementsAre("decode_and_plan", "bug_strip_ranges"));
}

TEST(BugDrawings, ShowWhatIsMissing) {
  Figure story = open_story(bug_catalog::story_path(bug_catalog::entry_of(
                                server::row_of(server::Bug::MvccRestoreIgnoresLoneTombstone))))
                     .value();
  ASSERT_TRUE(story.use(2));
  const std::vector<FigurePane> panes = story.draw(kStillWidth);
  EXPECT_THAT(panes[0].picture.text_twin(), testing::HasSubstr("k1 deleted (missing)"));
  EXPECT_THAT(panes[1].picture.text_twin(), testing::Not(testing::HasSubstr("missing")));
}

// The problems of the story of #19179 after one replacement, and without its listing if so asked.
std::string problems_after(std::string_view old_text, std::string_view new_text,
                           bool keeps_listing = true) {
  const bug_catalog::CatalogEntry entry =
      bug_catalog::entry_of(server::row_of(server::Bug::MvccRestoreIgnoresLoneTombstone));
  std::string contents = platform::read_file(bug_catalog::story_path(entry)).value();
  contents.replace(contents.find(old_text), old_text.size(), new_text);
  if (!keeps_listing) {
    const std::size_t listing = contents.find("\n  bug ");
    contents.erase(listing, contents.find("\n  caption ", listing) - listing);
  }
  const auto story = parse_figure("changed.figure", contents).and_then(Figure::open);
  return testing::PrintToString(story_problems(story.value(), entry));
}

TEST(StoryCheck, RefusesACaptionThatLeavesOutANeededFault) {
  EXPECT_THAT(problems_after("n1 crashes before it finishes", "that is all"),
              testing::HasSubstr("Why? needs the crash of n1"));
}

TEST(StoryCheck, RefusesAStoryThatAnotherBugCauses) {
  EXPECT_THAT(problems_after("--bug mvcc_restore_ignores_lone_tombstone",
                             "--bug compact_drops_tombstone_at_rev"),
              testing::HasSubstr("the left run lacks the bug"));
}

TEST(StoryCheck, RefusesAStoryInWhichTheBugNeverStrikes) {
  EXPECT_THAT(problems_after("compact 4 &", "compact 3 &"),
              testing::HasSubstr("has not struck yet"));
  EXPECT_THAT(problems_after("compact 4 &", "compact 3 &", /*keeps_listing=*/false),
              testing::HasSubstr("no invariant is violated"));
}

}  // namespace
}  // namespace orrery::gui
