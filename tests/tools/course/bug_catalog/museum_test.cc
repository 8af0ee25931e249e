// Tests the museum's gallery page and the results on real etcd that it counts.
#include <gtest/gtest.h>

#include "base/text.h"
#include "course/bug_catalog/catalog.h"
#include "course/bug_catalog/confirmations.h"
#include "course/bug_catalog/museum_page.h"
#include "platform/files.h"
#include "platform/temp_directory.h"

namespace orrery::bug_catalog {
namespace {

class Museum : public testing::Test {
 protected:
  void write_confirmations(std::string_view contents) {
    ASSERT_TRUE(platform::write_file(scratch_.folder() + "/confirmations.tsv", contents));
  }

  platform::TempDirectory scratch_;
};

TEST_F(Museum, TheGalleryLinksEachBugAndReportOnceByItsTitle) {
  const auto page = museum_page(scratch_.folder());

  ASSERT_TRUE(page) << page.error().detail;
  for (const CatalogEntry& entry : museum_entries()) {
    const std::string link =
        text("- [{}]({}", entry.title, entry.row == nullptr ? "../../labs" : "../bugs/");
    EXPECT_NE(page->find(link), std::string::npos) << link;
    EXPECT_EQ(page->find(link), page->rfind(link)) << link;
  }
}

TEST_F(Museum, AConfirmationGivesItsCountsOrWhyThereAreNone) {
  write_confirmations(
      "# method\ncompact_drops_tombstone_at_rev\tB1-gone\t3.5.5\t3.5.16\t10\t9\t0\n"
      "lease_revoke_unsorted\ttoo old\n");

  const auto read = read_confirmations(scratch_.folder());

  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(read->at("compact_drops_tombstone_at_rev").sentence,
            "Confirmed: 9 of 10 runs reproduced it on etcd 3.5.5, and 0 of 10 on 3.5.16.");
  EXPECT_EQ(read->at("lease_revoke_unsorted").sentence, "Not confirmed: too old.");
  EXPECT_NE(museum_page(scratch_.folder())->find("and 1 of them are"), std::string::npos);
}

TEST_F(Museum, AConfirmationNamesBothReleasesOfAMixedClusterAndItsControl) {
  write_confirmations("apply_checks_lease_perm\tA3\t3.2.21+3.3.15\t3.3.15\t10\t10\t0\tNo fix.\n");

  EXPECT_EQ(read_confirmations(scratch_.folder()).value().at("apply_checks_lease_perm").sentence,
            "Confirmed: 10 of 10 runs reproduced it on etcd 3.2.21 mixed with 3.3.15, and 0 of 10 "
            "on 3.3.15. No fix.");
}

TEST_F(Museum, AConfirmationOfABugThatEveryReleaseHasNeedsNoControl) {
  write_confirmations("apply_checks_lease_perm\tA3\t3.6.4\t-\t3\t2\t-\n");

  EXPECT_EQ(read_confirmations(scratch_.folder()).value().at("apply_checks_lease_perm").sentence,
            "Confirmed: 2 of 3 runs reproduced it on etcd 3.6.4.");
}

TEST_F(Museum, AConfirmationOfAnUnknownBugIsAnErrorWithItsLine) {
  write_confirmations("\nno_such_bug\ttoo old\n");

  const auto page = museum_page(scratch_.folder());

  ASSERT_FALSE(page);
  EXPECT_NE(page.error().detail.find("confirmations.tsv:2: expected 7"), std::string::npos);
}

}  // namespace
}  // namespace orrery::bug_catalog
