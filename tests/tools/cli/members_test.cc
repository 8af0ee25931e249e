// Tests that `open` continues a cluster from intact or damaged data directories, and leaves the files unchanged.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tools/cli/ejected_directories.h"
#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

namespace fs = std::filesystem;

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

constexpr const char* kThree =
    "cluster 3\nuntil leader != none within 5s\nput a 1\nput b 2\nput c 3\nsettle\nrun 300ms\n";
constexpr const char* kEjectAll = "eject n1 @/n1\neject n2 @/n2\neject n3 @/n3\n";

// Every file by its path: its bytes and when it was written last.
std::map<std::string, std::pair<std::string, fs::file_time_type>> state_of(
    const std::string& folder) {
  std::map<std::string, std::pair<std::string, fs::file_time_type>> out;
  for (const auto& one : fs::recursive_directory_iterator(folder)) {
    if (!one.is_regular_file()) continue;
    out[one.path()] = {platform::read_file(one.path()).value_or(""), one.last_write_time()};
  }
  return out;
}

void overwrite(const std::string& file, std::size_t at, const std::string& bytes) {
  std::fstream out(file, std::ios::in | std::ios::out | std::ios::binary);
  out.seekp(static_cast<std::streamoff>(at));
  out.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  ASSERT_TRUE(out.good()) << file;
}

TEST(OpenMembers, SoundDirectoriesResumeAsTheirOriginalCluster) {
  const Directories found("sound", std::string(kThree) + kEjectAll);
  const auto before = state_of(found / "");

  const ProcessResult result =
      orrery("console", text("open {}\nuntil leader != none within 10s\nput d 4\nget a "
                             "--prefix\nget d\nprint rev(n3)\n",
                             found.all()));

  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_THAT(result.out, StartsWith("n1, n2 and n3 are sound and have the same data: revision 4"));
  EXPECT_THAT(result.out, testing::EndsWith("OK\na\n1\nd\n4\n5\n"));
  EXPECT_EQ(state_of(found / ""), before);
}

// Each member of 3.4 hashes a password with a salt of its own.
TEST(OpenMembers, UsersThatDifferOnlyInPasswordSaltAreEqual) {
  const Directories found("users",
                          text("cluster 3 --as v3.4\nuntil leader != none within 5s\nput a 1\n"
                               "user add root:pw\nput b 2\nsettle\nrun 300ms\n{}",
                               kEjectAll));

  const ProcessResult result = orrery("console", text("open {}\n", found.all()));

  EXPECT_THAT(result.out, StartsWith("n1, n2 and n3 are sound and have the same data: revision 3"));
}

TEST(OpenMembers, AFolderOfDataDirectoriesOpensAsACluster) {
  const Directories found("parent", std::string(kThree) + kEjectAll);

  const ProcessResult result = orrery("console", text("open {}\nprint members\n", found / ""));

  EXPECT_EQ(result.status, 0) << result.err;
  EXPECT_THAT(result.out, StartsWith("n1, n2 and n3 are sound"));
}

TEST(OpenMembers, ALaggingMemberMissesTheLastRevisionsAndCatchesUp) {
  const Directories found(
      "behind", std::string(kThree) +
                    "eject n3 @/n3\npartition n3 | n1 n2\nuntil n1.role == leader or "
                    "n2.role == leader within 9s\nput d 4 --via=n1\nput e 5 --via=n1\nput "
                    "f 6 --via=n1\nrun 300ms\neject n1 @/n1\neject n2 @/n2\n");

  const ProcessResult result = orrery(
      "console",
      text("open {}\nuntil leader != none within 10s\nsettle\nprint rev(n3)\n", found.all()));

  EXPECT_THAT(result.out, StartsWith("n3 is missing revisions 5 to 7"));
  EXPECT_THAT(result.out, HasSubstr("It is only behind: it has entries up to "));
  EXPECT_THAT(result.out, testing::EndsWith("\n7\n")) << result.err;
}

TEST(OpenMembers, AMemberThatAppliedDifferentEntriesHasDiverged) {
  const Directories found("diverged", std::string(kThree) + kEjectAll);
  fs::remove_all(found / "n3");
  found.eject(
      "cluster 3\nuntil leader != none within 5s\nput a 1\nput b two\nput c 3\nsettle\nrun "
      "300ms\neject n3 @/n3\n");

  const ProcessResult result = orrery("console", text("open {}\n", found.all()));

  EXPECT_THAT(result.out, StartsWith("n3 has diverged from n1 and n2 at entry "));
  EXPECT_THAT(result.out, HasSubstr("two leaders in one term"));
  EXPECT_THAT(result.out, HasSubstr("| \"b\" | \"2\" at 3 | \"2\" at 3 | \"two\" at 3 |"));
}

TEST(OpenMembers, AMemberOverItsQuotaIsReportedWithTheNospaceAlarmAndHowToDisarmIt) {
  const Directories found(
      "full", text("cluster 1 --quota-backend-bytes=100000\nsettle\nrepeat 9 put a {}\nrun "
                   "300ms\nput b 1\nrun 300ms\neject n1 @/n1\n",
                   std::string(30'000, 'x')));

  const ProcessResult result = orrery("console", text("open {}\n", found / "n1"));

  EXPECT_THAT(
      result.out,
      StartsWith("n1 has run out of space, and the cluster rejects writes (alarm NOSPACE).\n"));
  EXPECT_THAT(result.out, HasSubstr("etcdctl alarm disarm"));
}

TEST(OpenMembers, AMemberWithATornWalStartsAfterAWarningAboutItsMissingEntries) {
  const std::string value(3000, 'x');
  const Directories found("torn", text("cluster 1\nsettle\nput a 1\nput b {}\nrun 300ms\neject n1 "
                                       "@/n1\n",
                                       value));
  const std::string log = log_of(found / "n1");
  const std::string bytes = platform::read_file(log).value_or("");
  const std::size_t middle = bytes.find(value) + 1500;
  const std::size_t torn = middle - middle % 512;
  overwrite(log, torn, std::string(6000, '\0'));

  const ProcessResult result = orrery("console", text("open {}\nsettle\nget a\n", found / "n1"));

  EXPECT_THAT(result.out,
              AllOf(StartsWith("n1's log is missing its last entries."),
                    HasSubstr("Its log ends at entry 3, and its store has applied entry 4.")));
  EXPECT_THAT(result.out, testing::EndsWith("\na\n1\n")) << result.err;
}

TEST(OpenMembers, ACorruptBboltPageKeepsOnlyThatMemberDown) {
  const Directories found("page", std::string(kThree) + kEjectAll);
  const std::string db = found / "n2/member/snap/db";
  const auto size = static_cast<std::size_t>(fs::file_size(db));
  overwrite(db, 8192, std::string(size - 8192, '\xff'));

  const ProcessResult result =
      orrery("console", text("open {}\nuntil leader != none within 10s\nput d 4\n", found.all()));

  EXPECT_THAT(result.out, StartsWith("n2's store is damaged"));
  EXPECT_THAT(result.out, testing::EndsWith("\nOK\n")) << result.err;
}

TEST(OpenMembers, ASnapshotFileOpensAsAMember) {
  const Directories found("backup", std::string(kThree) + "eject n1 @/n1\n");
  const std::string file = found / "backup.db";
  ASSERT_EQ(orrery(text("snapshot save {} {}", found / "n1", file)).status, 0);
  const auto before = state_of(found / "");

  const ProcessResult result = orrery("console", text("open {}\nsettle\nget b\n", file));

  EXPECT_THAT(result.out, StartsWith("n1 is sound: revision 4"));
  EXPECT_THAT(result.out, testing::EndsWith("\nb\n2\n")) << result.err;
  EXPECT_EQ(state_of(found / ""), before);
}

TEST(OpenMembers, TheSavedRunContainsTheMembersDisks) {
  const Directories found("kept", std::string(kThree) + kEjectAll);
  const std::string run = scratch("kept.orrery");
  const ProcessResult saved =
      orrery("console", text("open {}\nuntil leader != none within 10s\nput d 4\nsave "
                             "{}\n",
                             found.all(), run));
  ASSERT_EQ(saved.status, 0) << saved.err;
  for (const char* member : {"n1", "n2", "n3"}) fs::remove_all(found / member);

  const ProcessResult replayed = orrery("replay " + run);

  EXPECT_EQ(replayed.status, 0) << replayed.err;
  fs::remove(run);
}

TEST(OpenMembers, AMissingPathADuplicateMemberAndMixedClustersAreRefused) {
  const Directories found("refused", std::string(kThree) + "eject n1 @/n1\n");
  found.eject("cluster 5\nuntil leader != none within 5s\neject n2 @/other\n");

  const ProcessResult nothing = orrery("console", text("open {}\n", found / "nowhere"));
  const ProcessResult twice = orrery("console", text("open {0} {0}\n", found / "n1"));
  const ProcessResult mixed =
      orrery("console", text("open {} {}\n", found / "n1", found / "other"));

  EXPECT_THAT(nothing.err, HasSubstr("there is no such file or folder"));
  EXPECT_THAT(twice.err, AllOf(HasSubstr("n1 and n2 are the same member."),
                               HasSubstr("Open them one at a time.")));
  EXPECT_THAT(mixed.err, HasSubstr("the directories belong to different clusters"));
  for (const ProcessResult& result : {nothing, twice, mixed}) EXPECT_NE(result.status, 0);
}

}  // namespace
}  // namespace orrery
