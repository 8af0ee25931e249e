// Tests exporting and importing members' disks, and the commands that read the exported files.
#include <filesystem>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"

namespace orrery {
namespace {

using testing::HasSubstr;

// A folder that a world of one member was ejected into, gone with the object.
class Ejected {
 public:
  explicit Ejected(const std::string& name) : folder_(scratch(name)) {
    std::filesystem::remove_all(folder_);
    const ProcessResult result =
        orrery("console", text("cluster 1 --as=v3.4.23\nsettle\nput a 1\nput b 2\ndel a\n"
                               "run 200ms\neject n1 {}/n1\n",
                               folder_));
    EXPECT_EQ(result.status, 0) << result.err;
  }
  Ejected(const Ejected&) = delete;
  Ejected& operator=(const Ejected&) = delete;
  ~Ejected() { std::filesystem::remove_all(folder_); }

  std::string operator/(const std::string& name) const { return folder_ + "/" + name; }

 private:
  std::string folder_;
};

TEST(Storage, AnExportedDataDirectoryCanBeDumpedCheckedAndLoadedAgain) {
  const Ejected ejected("ejected");

  const ProcessResult logs = orrery("dump-logs " + (ejected / "n1"));
  EXPECT_EQ(logs.status, 0) << logs.err;
  EXPECT_THAT(logs.out, HasSubstr("put={key=\"a\" value=\"1\"}"));
  EXPECT_THAT(logs.out, HasSubstr("conf_change={ID=0 type=AddNode"));
  const ProcessResult rows = orrery("dump-db " + (ejected / "n1") + " --json");
  EXPECT_EQ(rows.status, 0) << rows.err;
  EXPECT_THAT(rows.out, HasSubstr("\"revision\":\"4.0\",\"tombstone\":true,\"key\":\"YQ==\""));
  const ProcessResult checked = orrery("check-db " + (ejected / "n1/member/snap/db") + " --hashkv");
  EXPECT_EQ(checked.status, 0) << checked.err;
  EXPECT_THAT(checked.out, HasSubstr("revision=4 compact_revision=-1"));

  const ProcessResult loaded = orrery(
      "console",
      text("cluster 1 --as=v3.4.23\nload n1 {}\nuntil leader != none\nget b\nprint rev(n1)\n",
           ejected / "n1"));
  EXPECT_EQ(loaded.status, 0) << loaded.err;
  EXPECT_THAT(loaded.out, testing::EndsWith("\nb\n2\n4\n"));
}

TEST(Storage, ALoadedDiskIsStoredInTheSavedRun) {
  const Ejected ejected("saved");
  const std::string run = ejected / "loaded.orrery";
  const ProcessResult loaded =
      orrery("console",
             text("cluster 1 --as=v3.4.23\nload n1 {}\nput c 3\nsave {}\n", ejected / "n1", run));
  ASSERT_EQ(loaded.status, 0) << loaded.err;
  std::filesystem::remove_all(ejected / "n1");

  const ProcessResult replayed = orrery("replay " + run);

  EXPECT_EQ(replayed.status, 0) << replayed.err;
}

TEST(Storage, SnapshotsAreSavedAndRestoredWithoutARunningMember) {
  const Ejected ejected("snapshot");
  const std::string file = ejected / "backup.db";

  ASSERT_EQ(orrery(text("snapshot save {} {}", ejected / "n1", file)).status, 0);
  const ProcessResult status = orrery("snapshot status --json " + file);
  EXPECT_THAT(status.out, HasSubstr("\"revision\":4"));
  const ProcessResult restored =
      orrery(text("snapshot restore {} --data-dir {} --name n1 --as v3.4.23 "
                  "--initial-advertise-peer-urls http://127.0.0.1:2380",
                  file, ejected / "new"));
  ASSERT_EQ(restored.status, 0) << restored.err;
  const ProcessResult differs = orrery(text("diff-db {} {}", ejected / "n1", ejected / "new"));
  EXPECT_EQ(differs.status, 1);
  EXPECT_THAT(differs.out, HasSubstr("differs_a bucket=meta name=consistent_index"));
  EXPECT_THAT(differs.out, testing::Not(HasSubstr("bucket=key")));
  const ProcessResult loaded = orrery(
      "console",
      text("cluster 1 --as=v3.4.23\nload n1 {}\nuntil leader != none\nget b\n", ejected / "new"));
  EXPECT_THAT(loaded.out, testing::EndsWith("\nb\n2\n")) << loaded.err;
}

TEST(Storage, FilesWithMemberDataAreReadableOnlyByTheOwner) {
  const Ejected ejected("rights");
  const std::string n1 = ejected / "n1";
  const std::string run = ejected / "run.orrery";
  ASSERT_EQ(orrery(text("snapshot save {} {}", n1, ejected / "whole.db")).status, 0);
  ASSERT_EQ(orrery("console", text("cluster 1\nsettle\nput a 1\nsave {0}/plain\nsnapshot save "
                                   "{0}/asked.db\ncluster 1 --as=v3.4.23\nload n1 {1}\nsave {2}\n",
                                   ejected / ".", n1, run))
                .status,
            0);
  ASSERT_EQ(orrery(text("share {} --real-data --page {}", run, ejected / "page.html")).status, 0);

  const auto others = [&](const std::string& file) {
    const auto rights = std::filesystem::status(ejected / file).permissions();
    return static_cast<unsigned>(rights) & 0077U;
  };
  for (const char* file : {"whole.db", "asked.db", "run.orrery", "page.html"}) {
    EXPECT_EQ(others(file), 0U) << file;
  }
  EXPECT_NE(others("plain"), 0U) << "a run of Orrery's own world is as any other file";
}

TEST(Storage, ATruncatedDbAMissingPathAndANonEmptyDestinationAreErrors) {
  const Ejected ejected("bad");
  const std::string db = ejected / "n1/member/snap/db";
  std::string bytes = platform::read_file(db).value_or("");
  bytes.resize(bytes.size() / 2);
  ASSERT_TRUE(platform::write_file(db, bytes));

  EXPECT_EQ(orrery("check-db " + db).status, 1);
  EXPECT_EQ(orrery("dump-db " + db).status, 1);
  EXPECT_EQ(orrery("dump-logs " + (ejected / "nothing")).status, 2);
  EXPECT_EQ(orrery("dump-db " + (ejected / "nothing")).status, 2);
  const ProcessResult full = orrery("console", text("cluster 1\neject n1 {}\n", ejected / "n1"));
  EXPECT_THAT(full.err, HasSubstr("not empty"));
}

}  // namespace
}  // namespace orrery
