// Tests the text form of a crash outcome.
#include <gtest/gtest.h>

#include "disk/crash_outcome.h"

namespace orrery::disk {
namespace {

TEST(CrashOutcome, RoundTripsThroughText) {
  for (const CrashOutcome& value : {
           CrashOutcome{},
           CrashOutcome{.writes = KeepAll{}, .files = {}, .names = {}},
           CrashOutcome{.writes = KeepTorn{3}, .files = {}, .names = 2},
           CrashOutcome{.writes = KeepChosen{{0, 2, 7}},
                        .files = {{"member/snap/db", KeepAll{}}, {"member/wal/a=b", KeepTorn{1}}},
                        .names = 0},
           CrashOutcome{.writes = KeepChosen{}, .files = {}, .names = {}},
       }) {
    const auto back = parse_survivors(to_text(value));
    ASSERT_TRUE(back.has_value()) << to_text(value) << ": " << back.error().detail;
    EXPECT_EQ(*back, value) << to_text(value);
  }
  EXPECT_EQ(to_text(CrashOutcome{.writes = KeepTorn{3}, .files = {{"db", KeepAll{}}}, .names = 2}),
            "torn:3 db=all names=2");
}

TEST(CrashOutcome, EmptyTextMeansKeepNone) {
  EXPECT_EQ(*parse_survivors(""), CrashOutcome{});
  EXPECT_EQ(*parse_survivors("names=1"),
            (CrashOutcome{.writes = KeepNone{}, .files = {}, .names = 1}));
}

TEST(CrashOutcome, InvalidTextIsReported) {
  for (const char* spec : {"some", "torn", "torn:", "torn:x", "torn:-1", "pieces:1+", "pieces:a",
                           "all none", "db=", "db=most", "names=many", "none torn:1"}) {
    const auto read = parse_survivors(spec);
    ASSERT_FALSE(read.has_value()) << spec;
    EXPECT_EQ(read.error().code, Errc::Syntax);
    EXPECT_NE(read.error().detail.find('"'), std::string::npos);
  }
}

}  // namespace
}  // namespace orrery::disk
