// Tests on generated mishaps that the repair steps of `orrery open` work, and keep or name every acknowledged write.
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <random>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tools/cli/ejected_directories.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

enum class Mishap : std::uint8_t { None, FlippedValue, GarbledStore, LostLog };

// Power fails just after the put of "last" was acknowledged, when no member has synced its commit index.
std::string power_cut_script(const std::string& flags, const std::vector<Mishap>& mishaps) {
  std::string out =
      text("cluster {} {}\nsettle election\nput k value\nrepeat 25 put b %\nrun 1s\nput last 1\n",
           mishaps.size(), flags);
  for (std::size_t no = 1; no <= mishaps.size(); ++no) out += text("crash n{}\n", no);
  for (std::size_t no = 1; no <= mishaps.size(); ++no) {
    if (mishaps[no - 1] == Mishap::FlippedValue) out += text("flip n{} key k\n", no);
    out += text("eject n{0} @/n{0}\n", no);
  }
  return out;
}

std::string report_after_power_cut(const std::string& flags, const std::vector<Mishap>& mishaps) {
  const Directories found("repair", power_cut_script(flags, mishaps));
  std::string arguments = "open";
  for (std::size_t no = 1; no <= mishaps.size(); ++no) {
    const std::string folder = found / text("n{}", no);
    if (mishaps[no - 1] == Mishap::LostLog) std::filesystem::remove_all(folder + "/member/wal");
    if (mishaps[no - 1] == Mishap::GarbledStore)
      std::ofstream(folder + "/member/snap/db") << std::string(20'000, 'x');
    arguments += " " + folder;
  }
  return orrery(arguments).out;
}

constexpr const char* kKeepsLastPut = "serve the same keys at revision 28.";

TEST(OpenRepair, EveryAcknowledgedWriteSurvivesOrIsNamed) {
  for (unsigned seed = 1; seed <= 24; ++seed) {
    std::minstd_rand random(std::uint_fast32_t{seed} * 7919);
    std::vector<Mishap> mishaps(seed % 4 == 0 ? 5 : 3);
    for (Mishap& one : mishaps) one = static_cast<Mishap>(random() % 4);
    // One member is damaged, and another is intact.
    mishaps[seed % 3] = static_cast<Mishap>(1 + random() % 3);
    mishaps[(seed + 1) % 3] = Mishap::None;
    const std::string flags =
        text("--as v3.{}{}", 4 + random() % 3, random() % 2 == 0 ? " --snapshot-count=10" : "");

    const std::string report = report_after_power_cut(flags, mishaps);

    SCOPED_TRACE(text("seed {}:\n{}", seed, report));
    EXPECT_THAT(report, testing::HasSubstr("After these steps on a simulated copy"));
    const auto intact_logs = static_cast<std::size_t>(
        std::ranges::count_if(mishaps, [](Mishap one) { return one != Mishap::LostLog; }));
    if (intact_logs > mishaps.size() / 2) {
      EXPECT_THAT(report, testing::HasSubstr(kKeepsLastPut));
    } else {
      EXPECT_THAT(report, testing::AnyOf(testing::HasSubstr(kKeepsLastPut),
                                         testing::HasSubstr("changes to the key \"last\"")));
    }
  }
}

// The log of a restored cluster lacks the entries that wrote its first keys.
TEST(OpenRepair, AMemberThatCannotReplayItsLogGetsACopyOfAnIntactStore) {
  const Directories found("repair", "cluster 1\neject n1 @/unused\n");
  found.eject(
      "cluster 3\nsettle election\nput k value\nsnapshot save @/s.db\nsnapshot restore @/s.db\n"
      "restart n1\nrestart n2\nrestart n3\nrun 5s\nput b 1\nrun 1s\nput last 1\ncrash n1\n"
      "crash n2\ncrash n3\neject n1 @/n1\neject n2 @/n2\neject n3 @/n3\n");
  for (const char* name : {"n1", "n2"})
    std::ofstream(found / name + "/member/snap/db") << std::string(20'000, 'x');

  EXPECT_THAT(orrery("open " + found.all()).out,
              testing::AllOf(testing::HasSubstr("cp -a " + (found / "n3/member/snap/db")),
                             testing::HasSubstr("serve the same keys at revision 4.")));
}

// Each forced member is a cluster of its own, which has removed the two others.
TEST(OpenRepair, MembersThatHaveRemovedEachOtherAreNeverCalledAMajority) {
  for (const auto& [behind, ahead, left] : {std::tuple(3, 1, 2), {1, 2, 3}, {2, 3, 1}}) {
    const Directories found(
        "repair",
        text("cluster 3\nsettle election\nput a 1\nrun 1s\nstop n{0}\nrun 3s\nput b 1 --via n{1}\n"
             "run 1s\nstop n{2}\nstop n{1}\nrestart n{0} --force-new-cluster\nrun 5s\nstop n{0}\n"
             "restart n{1} --force-new-cluster\nrun 5s\nstop n{1}\n"
             "eject n1 @/n1\neject n2 @/n2\neject n3 @/n3\n",
             behind, ahead, left));

    const std::string report = orrery("open " + found.all()).out;

    EXPECT_THAT(report, testing::HasSubstr("Keep all copies"));
    EXPECT_THAT(report, testing::Not(testing::HasSubstr("are a majority")));
  }
}

TEST(OpenRepair, AFolderIsAFindingOnlyUnderANameThatEtcdReadsOrDeletes) {
  const Directories found("repair", "cluster 1\nput a 1\nrun 1s\nstop n1\neject n1 @/n1\n");
  for (const auto& [path, stops] : {std::pair("snap/db.tmp.old", true),
                                    {"snap/db.tmp", true},
                                    {"wal/0000000000000001-0000000000000009.wal", true},
                                    {"snap/old", false},
                                    {"snap/tmp-copy", false},
                                    {"wal/old.wal", false}}) {
    const std::string folder = found / text("n1/member/{}", path);
    std::filesystem::create_directories(folder + "/deeper");
    std::ofstream(folder + "/deeper/db") << "a copy";

    const ProcessResult result = orrery("open " + (found / "n1"));

    EXPECT_EQ(result.status, stops ? 1 : 0) << path << "\n" << result.out;
    EXPECT_EQ(result.out.find("n1 won't start") != std::string::npos, stops) << result.out;
    std::filesystem::remove_all(folder);
  }
}

}  // namespace
}  // namespace orrery
