// Tests that one plain command earns at most a quarter of a part's points, in every built-in lab.
#include "course/authoring/lazy_attempts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "course/lab_catalog.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

TEST(LazyAttempt, IsFoundInAnEditionThatPaidForAPlainPut) {
  TaskStarts starts(
      LabProgress::open(ORRERY_SOURCE_DIR "/labs/12-reads").value().in_edition(3).value());

  EXPECT_THAT(lazy_findings(starts, 3).value(),
              testing::ElementsAre(testing::HasSubstr("`put hello new` alone earns 3 of 7")));
}

class LazyAttempts : public testing::TestWithParam<int> {};

TEST_P(LazyAttempts, EarnAtMostAQuarter) {
  const Lab lab = find_lab(std::to_string(GetParam()), labs_in(ORRERY_SOURCE_DIR "/labs")).value();
  TaskStarts starts(LabProgress::open(lab.folder).value());

  for (std::size_t part = 0; part < starts.lab().parts().size(); ++part)
    EXPECT_THAT(lazy_findings(starts, part).value(), testing::IsEmpty())
        << lab.name << ", part " << part + 1;
}

INSTANTIATE_TEST_SUITE_P(
    Labs, LazyAttempts,
    testing::Range(1, static_cast<int>(labs_in(ORRERY_SOURCE_DIR "/labs").size()) + 1),
    testing::PrintToStringParamName());

}  // namespace
}  // namespace orrery::course
