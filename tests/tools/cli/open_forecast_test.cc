// Tests what `orrery open` predicts and advises after ordinary mishaps. Each expectation is what real etcd does with
// such directories, which tests/stock/open_oracle checks.
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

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

constexpr const char* kDbFile = "/member/snap/db";
constexpr const char* kStaleStore =
    "won't start: etcd exits with \"failed to recover v3 backend from snapshot\".";

// A cluster's directories n1, n2, ..., and an earlier backup of each in old/.
class OpenForecast : public testing::Test {
 protected:
  void make(int members, const std::string& flags = "", const std::string& later = "") {
    std::string backup;
    std::string now;
    for (int i = 1; i <= members; ++i) {
      backup += text("eject n{0} @/old/n{0}\n", i);
      now += text("eject n{0} @/n{0}\n", i);
    }
    found_.eject(
        text("cluster {} {}\nsettle election\nput a 1\nrun 1s\n{}repeat 25 put b 2\n{}"
             "run 1s\n{}",
             members, flags, backup, later, now));
  }

  std::string at(const std::string& name) const { return found_ / name; }

  // Renames instead of copying, because a WAL segment has 64 MB.
  void put_over(const std::string& from, const std::string& to) const {
    fs::remove_all(at(to));
    fs::rename(at(from), at(to));
  }

  void take_from_backup(const std::string& name) const { put_over("old/" + name, name); }

  // Makes a new cluster of one from n1's keys.
  void restore_n1_as(const std::string& name) const {
    const std::string file = at("backup.db");
    ASSERT_EQ(orrery(text("snapshot save {} {}", at("n1"), file)).status, 0);
    ASSERT_EQ(orrery(text("snapshot restore {} --data-dir {}", file, at(name))).status, 0);
  }

  // n1 gets a snapshot from before `between` and stays down. n2 and n3 get one from after it, and run.
  void restore_around(const std::string& between, const std::string& later = "") const {
    fs::remove_all(at(""));
    fs::create_directories(at(""));
    found_.eject(
        text("cluster 3\nsettle election\nput a 1\nput a 2\nsnapshot save @/early.db\n{}\nrun "
             "1s\nsnapshot save @/late.db\n"
             "snapshot restore @/early.db n1 --initial-cluster n1,n2,n3\n"
             "snapshot restore @/late.db n2 n3 --initial-cluster n1,n2,n3\n"
             "restart n2\nrestart n3\nrun 5s\nrepeat 3 del absent --via n2\nrun 1s\n{}"
             "eject n1 @/n1\neject n2 @/n2\neject n3 @/n3\n",
             between, later));
  }

  // Returns the report, with the paths relative to the test's folder.
  std::string report(const std::vector<std::string>& names = {"n1", "n2", "n3"},
                     int status = 1) const {
    std::string arguments = "open";
    for (const std::string& name : names) arguments += " " + at(name);
    ProcessResult result = orrery(arguments);
    EXPECT_EQ(result.status, status) << result.out << result.err;
    const std::string folder = at("");
    for (std::size_t i = result.out.find(folder); i != std::string::npos;
         i = result.out.find(folder)) {
      result.out.erase(i, folder.size());
    }
    return result.out;
  }

  Directories found_{"forecast", ""};
};

TEST_F(OpenForecast, AStoreOlderThanTheSnapshotKeepsTheMemberFromStarting) {
  make(3, "--snapshot-count=10");
  take_from_backup(std::string("n2") + kDbFile);

  EXPECT_THAT(report(), AllOf(StartsWith("n2's store is older than its Raft snapshot.\n"),
                              HasSubstr("  n1 and n3 will start and serve requests.\n"),
                              HasSubstr(std::string("  n2 ") + kStaleStore),
                              HasSubstr("Replace n2"), Not(HasSubstr("only behind"))));
  EXPECT_THAT(report({"n2"}), AllOf(HasSubstr(kStaleStore), HasSubstr("Do not remove a member")));
}

TEST_F(OpenForecast, AStoreThatTheLeaderHasSentTakesThePlaceOfTheOlderOne) {
  make(1, "--snapshot-count=10");
  const std::string newest = platform::names_in(at("n1/member/snap")).rbegin()[1];
  put_over(std::string("n1") + kDbFile, "n1/member/snap/" + newest.substr(17) + ".db");
  take_from_backup(std::string("n1") + kDbFile);

  EXPECT_THAT(report({"n1"}, 0), StartsWith("n1 is sound: revision 27"));
}

TEST_F(OpenForecast, ASingleMemberWithAnOldStoreIsRepairedFromItsLog) {
  make(1, "--snapshot-count=10");
  take_from_backup(std::string("n1") + kDbFile);

  EXPECT_THAT(report({"n1"}), AllOf(HasSubstr("Rebuild the cluster from n1's log"),
                                    HasSubstr("000b.snap.old\n    start n1 as before\n"),
                                    Not(HasSubstr("snapshot restore"))));
}

TEST_F(OpenForecast, ALostStoreIsRebuiltFromALogThatHasEveryEntry) {
  make(3);
  fs::remove(at("n1") + kDbFile);
  fs::resize_file(at("n2") + kDbFile, 0);

  EXPECT_THAT(report(), AllOf(HasSubstr("  n1 and n2 will start and catch up.\n"),
                              Not(HasSubstr("What to do"))));
}

TEST_F(OpenForecast, ALostStoreOfARestoredClusterIsNotRebuiltFromItsLog) {
  make(1);
  restore_n1_as("new");
  fs::remove_all(at("new/member/snap"));

  EXPECT_THAT(report({"new"}), AllOf(HasSubstr("  n1 must not be started.\n"),
                                     HasSubstr("etcdutl snapshot restore SNAPSHOT ")));
}

TEST_F(OpenForecast, AMemberWithAnEmptyWalIsReplacedUnderItsRealId) {
  make(3);
  fs::resize_file(log_of(at("n1")), 0);
  fs::rename(at("n1"), at("unnamed"));

  EXPECT_THAT(report({"unnamed", "n2", "n3"}),
              AllOf(HasSubstr("  n3 won't start: etcd exits with \"cannot use none as id\".\n"),
                    HasSubstr("member remove b71f75320dc06a6c\n    mv -T unnamed unnamed.old\n"),
                    HasSubstr("member add n1 --peer-urls=http://127.0.0.1:2380\n")));
  const ProcessResult result = orrery("console", text("open {} {} {}\nsettle election\nput c 3\n",
                                                      at("unnamed"), at("n2"), at("n3")));
  EXPECT_EQ(result.status, 0) << result.err;
}

TEST_F(OpenForecast, AMemberWithoutAWalIsNotTakenForAnotherCluster) {
  make(3);
  fs::remove_all(at("n3/member/wal"));

  EXPECT_THAT(report(), AllOf(StartsWith("n3 has no log.\n"),
                              HasSubstr("  n3 must not be started.\n"), HasSubstr("Replace n3")));
}

TEST_F(OpenForecast, ASingleMemberWithAnEmptyWalIsRestoredFromItsStore) {
  make(1);
  fs::resize_file(log_of(at("n1")), 0);

  EXPECT_THAT(report({"n1"}), HasSubstr("etcdutl snapshot restore n1.old/member/snap/db "
                                        "--skip-hash-check --name=n1 --data-dir=n1 "));
}

TEST_F(OpenForecast, AllFaultyMembersAreRemovedBeforeAnyIsAddedWithTheCurrentMemberList) {
  make(5);
  take_from_backup("n4/member/wal");
  take_from_backup("n5/member/wal");

  const std::string output = report({"n1", "n2", "n3", "n4", "n5"});

  EXPECT_LT(output.rfind(" member remove "), output.find(" member add ")) << output;
  EXPECT_THAT(output,
              testing::ContainsRegex("start n4 as before, but with [^ ]*=existing "
                                     "--initial-cluster='?n1=[^,]*,n2=[^,]*,n3=[^,]*,n4=[^,]*\n"));
}

TEST_F(OpenForecast, WithoutAnIntactMajorityTheClusterIsRebuiltFromTheNewestStore) {
  make(3);
  take_from_backup("n1/member/wal");
  take_from_backup("n2/member/wal");

  EXPECT_THAT(report(), AllOf(HasSubstr("  n1 and n2 must not be started.\n"
                                        "  n3 will start, but without a quorum.\n"),
                              HasSubstr("Rebuild the cluster from n3's store"),
                              Not(HasSubstr("Open the other members"))));
}

TEST_F(OpenForecast, AMajorityFromAnOlderBackupMustNotBeStarted) {
  make(3);
  take_from_backup("n1");
  EXPECT_THAT(report(), HasSubstr("  n1 will start and catch up.\n"));

  take_from_backup("n2");
  EXPECT_THAT(report(), AllOf(StartsWith("n1 and n2 lack entries that n3 has committed.\n"),
                              HasSubstr("  n1 and n2 must not be started.\n")));
}

TEST_F(OpenForecast, ACopyOfAnotherMembersDirectoryIsRecognizedByItsName) {
  make(3);
  put_over("old/n1", "n3");

  EXPECT_THAT(report({"n1", "n2", "n3"}),
              AllOf(HasSubstr("are the same member"), HasSubstr("mv -T n3 n3.old\n"),
                    HasSubstr("member add n3 ")));
}

TEST_F(OpenForecast, AStoreFromAnotherClusterIsNotBlamedOnTheLog) {
  make(3);
  restore_n1_as("other");
  put_over("other/member/snap", "n3/member/snap");

  EXPECT_THAT(report({"n1", "n2", "n3"}),
              AllOf(StartsWith("n3's store belongs to another cluster.\n"),
                    HasSubstr("  n3 must not be started.\n"), HasSubstr("member add n3 ")));
  EXPECT_THAT(report({"n3"}), HasSubstr("Find out whether member/wal or member/snap"));
}

TEST_F(OpenForecast, ARemovedMemberKeepsItsNameAndUrlInTheRepairSteps) {
  make(3, "", "run 6s\nmember remove n3\n");

  EXPECT_THAT(report(), AllOf(HasSubstr("  n3 will exit as a removed member.\n"),
                              HasSubstr("member add n3 --peer-urls=http://127.0.0.1:32380\n"),
                              Not(HasSubstr("member remove"))));
}

TEST_F(OpenForecast, MembersThatForceNewClusterLeftBehindAreNotMerelyBehind) {
  make(3, "",
       "run 1s\ncrash n2\ncrash n3\ncrash n1\nrestart n1 --force-new-cluster\nsettle election\n"
       "put c 3 --via=n1\n");

  EXPECT_THAT(report(), AllOf(HasSubstr("--endpoints=http://127.0.0.1:2379 member add n2 "),
                              HasSubstr("  n2 and n3 will exit as a removed member.\n"),
                              Not(HasSubstr("only behind"))));
}

TEST_F(OpenForecast, ADamagedSnapFileIsReportedThoughTheMemberStarts) {
  make(1, "--snapshot-count=10");
  const std::string newest = platform::names_in(at("n1/member/snap")).rbegin()[1];
  fs::resize_file(at("n1/member/snap/" + newest), 100);

  EXPECT_THAT(report({"n1"}),
              AllOf(StartsWith("n1 has 1 unusable .snap file. Otherwise n1 is sound"),
                    HasSubstr("  n1 will start and serve requests.\n")));
}

TEST_F(OpenForecast, ASeparateWalFolderIsBackedUpAndMovedAsideWithItsDirectory) {
  make(3);
  fs::remove_all(at("n3/member/wal"));
  put_over("old/n3/member/wal", "fast");

  EXPECT_THAT(report({"n1", "n2", "n3", "fast"}),
              AllOf(HasSubstr("for d in n1 n2 n3 fast;"), HasSubstr("mv -T fast fast.old\n")));
}

TEST_F(OpenForecast, RestoredMembersAgreeOnlyIfTheyGotTheSameSnapshot) {
  make(1);
  const auto restore = [&](const std::string& from, int no, const std::string& to) {
    const ProcessResult result =
        orrery(text("snapshot restore {0} --skip-hash-check --name m{1} --data-dir {2} "
                    "--initial-cluster m1=http://127.0.0.1:1,m2=http://127.0.0.1:2 "
                    "--initial-advertise-peer-urls http://127.0.0.1:{1}",
                    at(from) + kDbFile, no, at(to)));
    ASSERT_EQ(result.status, 0) << result.err;
  };
  restore("n1", 1, "first");
  restore("n1", 2, "same");
  restore("old/n1", 2, "older");

  EXPECT_THAT(report({"first", "same"}, 0), HasSubstr("are sound"));
  EXPECT_THAT(report({"first", "older"}),
              AllOf(HasSubstr("diverged at revision 3"), HasSubstr("different snapshots"),
                    HasSubstr("must not be started")));
}

TEST_F(OpenForecast, StoresAreComparedAfterTheReplayOfTheirLogs) {
  make(3, "", "lease grant 100\nrole add reader\ndel a\ncompaction 20\n");
  take_from_backup(std::string("n1") + kDbFile);

  EXPECT_THAT(report({"n1", "n2", "n3"}, 0),
              AllOf(StartsWith("n1, n2 and n3 are sound and have the same data: revision 28,"),
                    HasSubstr("once n1 has replayed the log")));
  EXPECT_THAT(report({"n1"}, 0), AllOf(StartsWith("n1 is sound: revision 28,"),
                                       HasSubstr("without which there is no quorum")));
}

// kubernetes #89595
TEST_F(OpenForecast, AScriptCanRestoreOneClusterFromTwoSnapshots) {
  restore_around("put b 2",
                 "restart n1\nrun 3s\nput c 3\nrun 1s\nexpect n1.rev == 4 and n2.rev == 5\n");

  EXPECT_THAT(report(), HasSubstr("different snapshots"));
  for (const auto& [list, error] : {std::pair("n2,n3", "lacks n1"), {"n1,n7", "found \"n7\""}}) {
    const std::string lines =
        text("cluster 3\nsnapshot restore {} n1 --initial-cluster {}\n", at("late.db"), list);
    EXPECT_THAT(orrery("console", lines).err, HasSubstr(error));
  }
}

TEST_F(OpenForecast, AMemberThatSeemsBehindHasDivergedIfReplayGivesItOtherData) {
  for (const auto& [between, finding] : {std::pair("put b 2", "n1 has diverged from n2 and n3"),
                                         {"lease grant 100", "n1 has different leases"},
                                         {"role add reader", "n1 has different roles"},
                                         {"compaction 3", "n1 has different metadata"}}) {
    restore_around(between);
    EXPECT_THAT(report(), AllOf(HasSubstr(finding), HasSubstr("n1 must not be started")));
  }
  restore_around("get a");
  EXPECT_THAT(report({"n1", "n2", "n3"}, 0), HasSubstr("are sound"));
}

TEST_F(OpenForecast, AStoreOnWhichTheSimulatedServerStopsIsNotUsedForTheRepair) {
  make(1, "", "put marker 1\n");
  std::string db = platform::read_file(at("n1") + kDbFile).value_or("");
  for (std::size_t i = db.find("\x06marker"); i != std::string::npos; i = db.find("\x06marker")) {
    db[i] = '\x7f';  // the key's length
  }
  std::ofstream(at("n1") + kDbFile, std::ios::binary) << db;

  EXPECT_THAT(report({"n1"}),
              AllOf(StartsWith("n1 panics at every start.\n"), HasSubstr("  n1 won't start.\n"),
                    HasSubstr("Rebuild the cluster from n1's log")));
}

TEST_F(OpenForecast, ARestoredStoreMustNotMeetTheOldLog) {
  make(1, "", "snapshot save @/s.db\neject n1 @/before\nsnapshot restore @/s.db\n");
  put_over(std::string("n1") + kDbFile, std::string("before") + kDbFile);

  EXPECT_THAT(report({"before"}),
              AllOf(HasSubstr("and its log wasn't"), HasSubstr("must not be started")));
}

TEST_F(OpenForecast, AVoterThatWasAddedAndNeverStartedCanCostTheQuorum) {
  make(1, "", "run 6s\nmember add n2 --peer-urls=http://127.0.0.1:22380\n");

  EXPECT_THAT(report({"n1"}), AllOf(HasSubstr("which has never started"),
                                    HasSubstr("n1 will start, but without a quorum")));
}

TEST_F(OpenForecast, AnOldLeadersUncommittedEntriesAreNoDivergence) {
  make(
      3, "",
      "expect leader == n3\npartition n3 | n1 n2\nput lost 1 --via n3\nrun 5s\nput c 3 --via n1\n");

  EXPECT_THAT(report(), StartsWith("n3 is missing revision 28. Otherwise n1, n2 and n3 are sound"));
}

TEST_F(OpenForecast, ALearnerThatWasForcedIntoANewClusterIsRestoredFromItsStore) {
  make(1, "",
       "run 6s\nmember add n2 --learner --peer-urls=http://127.0.0.1:22380\njoin n2\nrun 2s\n"
       "stop n2\nrestart n2 --force-new-cluster\neject n2 @/n2\n");

  EXPECT_THAT(report({"n2"}),
              AllOf(HasSubstr("removes every voter"), HasSubstr("snapshot restore n2.old/")));
}

TEST_F(OpenForecast, ARejectedMemberAddLeavesNoMember) {
  make(1, "", "run 6s\nmember add n2 --peer-urls=http://127.0.0.1:2380\n");

  EXPECT_THAT(report({"n1"}, 0), Not(HasSubstr("never started")));
}

TEST_F(OpenForecast, AProxyFolderStopsItsMember) {
  make(3);
  fs::create_directory(at("n2/proxy"));

  EXPECT_THAT(report(), AllOf(HasSubstr("n2 won't start"), HasSubstr("Move each proxy folder"),
                              Not(HasSubstr("member remove"))));
}

TEST_F(OpenForecast, SwappedDirectoriesAreFoundButRenumberedCopiesAreSound) {
  make(3);
  put_over("n3", "n4");
  put_over("n2", "n3");
  put_over("n1", "n2");
  EXPECT_THAT(report({"n2", "n3", "n4"}, 0), HasSubstr("are sound"));

  put_over("n3", "n1");
  put_over("n4", "n3");
  EXPECT_THAT(report(), AllOf(HasSubstr("n1 and n2 appear to be swapped"),
                              HasSubstr("n1 and n2 must not be started")));
}

TEST_F(OpenForecast, ALoneLearnerIsNamedAsOne) {
  make(1, "",
       "run 6s\nmember add n2 --learner --peer-urls=http://127.0.0.1:22380\njoin n2\nrun 2s\neject "
       "n2 @/n2\n");

  EXPECT_THAT(report({"n2"}, 0), HasSubstr("It is a learner"));
  EXPECT_THAT(report({"n1"}, 0), Not(HasSubstr("learner")));
}

TEST_F(OpenForecast, AStoreOf34ThatIsAheadOfItsAppliedIndexHasNotDiverged) {
  for (const char* last : {"compact 8", "lease grant 100"}) {
    fs::remove_all(at(""));
    fs::create_directories(at(""));
    found_.eject(
        text("cluster 3 --as v3.4\nsettle election\nrepeat 5 put a% 1\nrun 1s\ncrash n2\n"
             "eject n2 @/n2\nrestart n2\nsettle election\nrepeat 10 put b% 1\n{}\nrun 1s\n"
             "crash n1 keep all\ncrash n3 keep all\ntruncate n1 wal by 300\n"
             "eject n1 @/n1\neject n3 @/n3\n",
             last));

    EXPECT_THAT(report(), AllOf(Not(HasSubstr("has different")), HasSubstr("What to do"))) << last;
  }
}

}  // namespace
}  // namespace orrery
