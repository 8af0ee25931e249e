// Tests that the museum page is generated from its scripts' first lines and the table of bugs.
#include <gtest/gtest.h>

#include "host/bug_catalog/museum_page.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::bug_catalog {
namespace {

class Museum : public testing::Test {
 protected:
  void write(const std::string& name, std::string_view contents) {
    ASSERT_TRUE(platform::write_file(scratch_.folder() + "/" + name, contents));
  }

  platform::TempDirectory scratch_;
};

TEST_F(Museum, TheBugDocsPageListsEachScenarioOnceAndTheBugsOfEachRelease) {
  write("B1-gone.crank", "# A deletion\n# is lost.\n# Look at: the watch.\ncluster 1\n");
  write("B1-gone-fixed.crank", "cluster 1\n");

  const auto page = museum_page(scratch_.folder());

  ASSERT_TRUE(page) << page.error().detail;
  EXPECT_NE(page->find("\n| `B1-gone` | A deletion is lost. | the watch. |\n\n"),
            std::string::npos);
  // A1 appeared in 3.5.16, which fixed B1 (etcd issues 19179 and 18089).
  EXPECT_NE(page->find("\n| `v3.5.16` | v3.5 | A1 B3 "), std::string::npos);
  EXPECT_NE(page->find("\n| `fixed` | v3.6 | none |\n"), std::string::npos);
}

TEST_F(Museum, TheBugDocsPageShowsTheResultsOnRealEtcdOrWhyThereAreNone) {
  write("confirmations.tsv",
        "# method\ncompact_drops_tombstone_at_rev\tB1-gone\t3.5.5\t3.5.16\t10\t9\t0\n"
        "lease_revoke_unsorted\ttoo old\n");

  const auto page = museum_page(scratch_.folder());

  ASSERT_TRUE(page) << page.error().detail;
  for (const char* cell : {"| 3.5.5: 9 of 10; 3.5.16: 0 of 10 |\n", "| Not confirmed: too old |\n",
                           "| Not tried |\n"}) {
    EXPECT_NE(page->find(cell), std::string::npos) << cell;
  }
  write("confirmations.tsv", "no_such_bug\ttoo old\n");
  EXPECT_FALSE(museum_page(scratch_.folder()));
}

TEST_F(Museum, ABugScenarioWithoutALookAtCommentIsAnError) {
  write("B1-gone.crank", "# A deletion is lost.\ncluster 1\n");

  const auto page = museum_page(scratch_.folder());

  ASSERT_FALSE(page);
  EXPECT_NE(page.error().detail.find("B1-gone.crank: a bug scenario must start with comment lines"),
            std::string::npos);
}

}  // namespace
}  // namespace orrery::bug_catalog
