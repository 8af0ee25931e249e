// Tests opening members' data directories from the host as the cluster that they formed.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "course/authoring/zip_writer.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "real_etcd/importer/import_cluster.h"
#include "script/console/syntax/parser.h"
#include "session/file_session.h"
#include "tests/tools/course/played.h"

namespace orrery::importer {
namespace {

class ImportedClusterTest : public testing::Test {
 protected:
  std::string in(const std::string& name) const { return scratch_.folder() + "/" + name; }

  platform::TempDirectory scratch_;
};

TEST_F(ImportedClusterTest, DataDirsOfOneClusterAreImportedWithTheirMemberNamesAndPeerUrls) {
  course::played({"cluster 3", "until leader != none within 5s", "put a 1", "run 300ms",
                  "eject n2 " + in("b"), "eject n1 " + in("c"), "eject n3 " + in("a")});

  const auto found = find_members({scratch_.folder()});

  ASSERT_TRUE(found) << found.error().detail;
  ASSERT_EQ(found->members.size(), 3U);
  EXPECT_EQ(found->members.front().path, in("c"));
  ASSERT_EQ(found->config.places.size(), 3U);
  EXPECT_EQ(found->config.places[1].name, "n2");
  EXPECT_EQ(found->config.places[1].peer_url, "http://127.0.0.1:22380");
}

// The debugger diagnoses the disks that the run holds.
TEST_F(ImportedClusterTest, AProxyFolderIsPartOfTheImportedDisk) {
  course::played({"cluster 1", "settle election", "eject n1 " + in("a")});
  std::filesystem::create_directory(in("a/proxy"));
  const auto found = find_members({in("a")});
  ASSERT_TRUE(found) << found.error().detail;

  const datadir::Archive held(found->members.front().disk);
  EXPECT_EQ(diagnose::account_of(std::vector{diagnose::directory_scan("n1", held.disk())}).headline,
            "n1 has both a member and a proxy folder.");
}

TEST_F(ImportedClusterTest, AMemberInTheStoreButNotInTheRaftConfigurationIsReportedAsAZombie) {
  course::played({"cluster 3", "until leader != none within 5s", "run 6s",
                  "member remove b71f75320dc06a6c", "run 1s", "eject n3 " + in("a")});
  const auto found = find_members({in("a")});
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_TRUE(found->account.findings.empty()) << found->account.headline;

  diagnose::DirectoryScan scan = diagnose::directory_scan("n1", found->members.front().disk);
  scan.store.members.emplace_back(0xdead);
  const diagnose::Diagnosis account = diagnose::account_of(std::vector{scan});

  EXPECT_EQ(account.headline, "n1's store has 1 zombie member.");
  EXPECT_EQ(account.advice.commands.back(), "etcdctl --endpoints=ENDPOINT member remove dead");
}

// A member with one key, left behind.
class ImportedMemberTest : public ImportedClusterTest {
 protected:
  ImportedMemberTest() {
    course::played({"cluster 1", "until leader != none within 5s", "put key treasure", "run 300ms",
                    "eject n1 " + in("data")});
  }

  // Does the member that is opened so have the key?
  bool has_key(const std::string& paths) const {
    course::FileSession session;
    session.grant(course::Capabilities::of_user());
    for (const std::string& line : {"open " + paths, std::string("get key")}) {
      const auto command = script::parse_command_text("", line);
      const script::Outcome outcome = session.execute(*command, line);
      EXPECT_FALSE(outcome.error) << line << ": " << outcome.error->detail;
      if (line == "get key")
        return script::output_of(outcome).find("treasure") != std::string::npos;
    }
    return false;
  }
};

TEST_F(ImportedMemberTest, ADataDirIsLocatedFromAParentFolderASubfolderOrItsDbFile) {
  EXPECT_TRUE(has_key(in("data")));
  EXPECT_TRUE(has_key(in("data") + "/member"));
  EXPECT_TRUE(has_key(in("data") + "/member/snap/db"));
  std::filesystem::create_directories(in("backup/today/host/var"));
  std::filesystem::rename(in("data"), in("backup/today/host/var/etcd"));
  EXPECT_TRUE(has_key(in("backup")));
}

TEST_F(ImportedMemberTest, TheWalMayBeInASeparateDirectory) {
  std::filesystem::rename(in("data/member/wal"), in("log"));

  EXPECT_TRUE(has_key(in("data") + " " + in("log")));
  EXPECT_TRUE(has_key(in("log") + " " + in("data")));
  const auto whole = find_members({in("data"), in("log")});
  ASSERT_TRUE(whole) << whole.error().detail;
  EXPECT_TRUE(whole->account.findings.empty());
  // Without it the keys are there, and what is missing is said.
  EXPECT_TRUE(has_key(in("data")));
  const auto alone = find_members({in("data")});
  ASSERT_TRUE(alone) << alone.error().detail;
  ASSERT_EQ(alone->account.findings.size(), 1U);
  EXPECT_EQ(alone->account.findings[0].summary, in("data") + " has no log");
  const auto log = find_members({in("log")});
  ASSERT_FALSE(log);
  EXPECT_EQ(
      log.error().detail,
      in("log") +
          ": this directory contains only a WAL; also name the data directory that it belongs to");
}

TEST_F(ImportedMemberTest, ADataDirIsLocatedInsideAnArchive) {
  course::NamedFiles files;
  for (const auto& one : std::filesystem::recursive_directory_iterator(in("data"))) {
    if (!one.is_regular_file() || one.path().extension() == ".tmp") continue;
    // A log is made long before it's written.
    if (one.path().extension() == ".wal") std::filesystem::resize_file(one.path(), 200'000);
    files.emplace_back(std::filesystem::relative(one, in("")).string(),
                       *platform::read_file(one.path().string()));
  }
  ASSERT_TRUE(platform::write_file(in("member.zip"), course::zip_of(files)));
  ASSERT_TRUE(platform::write_file(in("other.zip"), course::zip_of({{"notes.txt", "x"}})));

  EXPECT_TRUE(has_key(in("member.zip")));
  const auto found = find_members({in("member.zip")});
  ASSERT_TRUE(found) << found.error().detail;
  EXPECT_EQ(found->members.at(0).path, in("member.zip") + "/data");
  const auto other = find_members({in("other.zip")});
  ASSERT_FALSE(other);
  EXPECT_EQ(other.error().detail,
            in("other.zip") + ": contains neither a data directory (member/wal) nor a snapshot");
}

TEST_F(ImportedClusterTest, DataDirsOfTwoClustersAreRefusedWithAdviceToOpenThemSeparately) {
  course::played(
      {"cluster 1", "until leader != none within 5s", "settle", "eject n1 " + in("alone")});
  course::played(
      {"cluster 3", "until leader != none within 5s", "settle", "eject n2 " + in("of-three")});

  const auto found = find_members({in("alone"), in("of-three")});

  ASSERT_TRUE(found);
  EXPECT_TRUE(found->refusal.ends_with(" Open them one at a time.")) << found->refusal;
}

}  // namespace
}  // namespace orrery::importer
