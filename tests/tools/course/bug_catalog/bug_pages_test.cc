// Checks that each bug's page is what bug_page.h generates. ORRERY_REWRITE=1 writes the pages.
#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "course/bug_catalog/confirmations.h"
#include "course/bug_catalog/descriptions.h"
#include "course/bug_catalog/museum_scripts.h"
#include "course/bug_catalog/story_files.h"
#include "platform/files.h"
#include "source_dir.h"
#include "tests/tools/course/bug_catalog/bug_page.h"

namespace orrery::bug_catalog {
namespace {

void expect_generated(const std::string& path, const Result<std::string>& wanted) {
  ASSERT_TRUE(wanted) << wanted.error().detail;
  const std::string file = ORRERY_SOURCE_DIR "/" + path;
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    ASSERT_TRUE(platform::write_file(file, *wanted));
  }
  EXPECT_EQ(platform::read_file(file).value_or(""), *wanted)
      << "ORRERY_REWRITE=1 build/bin/bug_catalog_test renews " << path;
}

TEST(BugPages, EachBugHasItsPageAndThereAreNoOthers) {
  for (const server::BugRow& row : server::bug_table()) {
    const CatalogEntry entry = entry_of(row);
    expect_generated(text("docs/bugs/{}.md", entry.name), bug_page(entry));
  }
  EXPECT_EQ(platform::names_in(ORRERY_SOURCE_DIR "/docs/bugs").size(), server::bug_table().size());
}

TEST(BugPages, EachNamesAReleaseWithTheFixUnlessTheFixIsPending) {
  for (const server::BugRow& row : server::bug_table()) {
    const std::string page = bug_page(entry_of(row)).value();
    EXPECT_EQ(page.find("**Fixed in:** 3.") != std::string::npos, pending_fix_of(row.bug).empty())
        << row.name;
  }
}

TEST(BugPages, TheReadmeCountsTheBugsAndTheConfirmedOnes) {
  const auto confirmed =
      std::ranges::count_if(read_confirmations(museum_folder()).value(),
                            [](const auto& one) { return one.second.is_confirmed; });
  const std::string readme = platform::read_file(ORRERY_SOURCE_DIR "/README.md").value_or("");
  EXPECT_NE(readme.find(text("{} of the {} bugs", confirmed, server::bug_table().size())),
            std::string::npos);
}

TEST(BugPages, EachSaysBrieflyWhatIsBehindTheBug) {
  constexpr std::size_t kMostWords = 130;
  for (const server::BugRow& row : server::bug_table()) {
    const std::string written = background_of(entry_of(row));
    EXPECT_TRUE(written.find("- **What the fix changed.** ") != std::string::npos ||
                written.find("- **The proposed fix.** ") != std::string::npos)
        << row.name;
    EXPECT_LE(split_fields(written).size(), kMostWords) << row.name;
  }
}

}  // namespace
}  // namespace orrery::bug_catalog
