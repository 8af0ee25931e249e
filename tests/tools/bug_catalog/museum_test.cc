// Tests that the museum page is generated from its scripts' first lines and the table of bugs.
#include <gtest/gtest.h>

#include "platform/files.h"
#include "platform/temp_directory.h"
#include "tools/bug_catalog/museum_page.h"

namespace orrery::lab {
namespace {

class Museum : public testing::Test {
 protected:
  void write(const std::string& name, std::string_view words) {
    ASSERT_TRUE(platform::write_file(scratch_.folder() + "/" + name, words));
  }

  platform::TempDirectory scratch_;
};

TEST_F(Museum, ShowsAScriptOnceAndTheKnownBugsOfEachRelease) {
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

TEST_F(Museum, AScriptThatDoesNotSayWhatToLookAtIsAMistake) {
  write("B1-gone.crank", "# A deletion is lost.\ncluster 1\n");

  const auto page = museum_page(scratch_.folder());

  ASSERT_FALSE(page);
  EXPECT_NE(page.error().detail.find("B1-gone.crank: expected a title"), std::string::npos);
}

}  // namespace
}  // namespace orrery::lab
