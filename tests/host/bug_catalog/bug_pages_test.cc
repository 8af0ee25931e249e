// Checks that each bug's page and figure are what bug_page.h generates. ORRERY_REWRITE=1 writes them.
#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/text.h"
#include "compat/bug_switches.h"
#include "host/bug_catalog/confirmations.h"
#include "host/bug_catalog/museum_scripts.h"
#include "platform/files.h"
#include "source_dir.h"
#include "tests/host/bug_catalog/bug_page.h"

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

TEST(BugPages, TheReadmeCountsTheBugsAndTheConfirmedOnes) {
  const auto confirmed =
      std::ranges::count_if(read_confirmations(museum_folder()).value(),
                            [](const auto& one) { return one.second.is_confirmed; });
  const std::string readme = platform::read_file(ORRERY_SOURCE_DIR "/README.md").value_or("");
  EXPECT_NE(readme.find(text("{} of the {} bugs", confirmed, server::bug_table().size())),
            std::string::npos);
}

class BugFigure : public testing::TestWithParam<const server::BugRow*> {};

TEST_P(BugFigure, PlaysTheAnswerThatWhyGives) {
  const CatalogEntry entry = entry_of(*GetParam());
  const std::string path = text("docs/figures/bugs/{}.figure", entry.name);
  const auto present = platform::read_file(ORRERY_SOURCE_DIR "/" + path);
  if (present && !present->starts_with("# Generated"))
    GTEST_SKIP() << "the figure is written, and figure_test checks its captions";
  expect_generated(path, bug_figure(entry));
}

INSTANTIATE_TEST_SUITE_P(Bugs, BugFigure, testing::ValuesIn(server::bugs_by_card()),
                         [](const auto& bug) { return std::string(bug.param->name); });

}  // namespace
}  // namespace orrery::bug_catalog
