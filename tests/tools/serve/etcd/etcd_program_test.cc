// Tests starting, monitoring, querying and stopping `orrery etcd` as test suites do.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "platform/files.h"
#include "tests/tools/serve/etcd_process.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using testing::answer;
using testing::Etcd;
using testing::kAnyPort;
using testing::kReady;
using testing::Output;
using testing::shell;
using testing::TempDirectory;

TEST(ProgramEtcd, TheExitStatusReportsTerminationBySigtermOrSigint) {
  const TempDirectory folder;
  for (const int signal : {SIGTERM, SIGINT}) {
    Etcd etcd(folder.path(), kAnyPort);
    ASSERT_TRUE(etcd.says(kReady)) << etcd.output();

    const int status = etcd.end(signal);

    EXPECT_TRUE(WIFSIGNALED(status)) << status;
    EXPECT_EQ(WTERMSIG(status), signal);
  }
}

TEST(ProgramEtcd, ReportsFlagErrorsWithEtcdsMessagesAndExitStatuses) {
  const auto run = [](const std::string& flags, const std::string& variables = "") {
    return shell(variables + " '" + ORRERY_PROGRAM + "' etcd " + flags);
  };
  const Output unknown = run("--nosuchflag");
  EXPECT_EQ(unknown.status, 2);
  EXPECT_TRUE(unknown.output.starts_with("flag provided but not defined: -nosuchflag\nUsage"))
      << unknown.output;
  const Output word = run("--as v3.4.23 foo");
  EXPECT_EQ(word.status, 1);
  EXPECT_NE(word.output.find("E | etcdmain: error verifying flags, 'foo' is not a valid flag. See "
                             "'etcd --help'."),
            std::string::npos)
      << word.output;
  const Output conflict = run("--name kim", "ETCD_NAME=zoe");
  EXPECT_EQ(conflict.status, 1);
  EXPECT_NE(conflict.output.find("is shadowed by corresponding command-line flag"),
            std::string::npos)
      << conflict.output;
  EXPECT_EQ(run("--config-file /nonexistent").status, 1);
  const Output help = run("--help");
  EXPECT_EQ(help.status, 0);
  EXPECT_NE(help.output.find("--initial-advertise-peer-urls"), std::string::npos);
  const Output version = run("-version --as=v3.4.23");
  EXPECT_EQ(version.status, 0);
  EXPECT_TRUE(version.output.starts_with("etcd Version: 3.4.23\n")) << version.output;
}

TEST(ProgramEtcd, APortInUseFailsStartupWithABindError) {
  const TempDirectory folder;
  const Etcd first(folder.path(), kAnyPort + "--data-dir one");
  const std::string url = "http://" + first.endpoint();

  const Output second =
      shell("cd '" + folder.path() + "' && '" + ORRERY_PROGRAM + "' etcd --data-dir two " +
            "--listen-client-urls " + url + " --advertise-client-urls " + url);

  EXPECT_EQ(second.status, 1);
  EXPECT_NE(second.output.find("bind: address already in use"), std::string::npos) << second.output;
}

TEST(ProgramEtcd, AnUncreatableDataDirFailsStartupWithAFatalLogThatNamesIt) {
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  ASSERT_TRUE(platform::write_file(folder.path() + "/file", ""));

  const Output result = shell("cd '" + folder.path() + "' && '" + ORRERY_PROGRAM + "' etcd " +
                              kAnyPort + "--data-dir file/a");

  EXPECT_EQ(result.status, 1);
  EXPECT_NE(result.output.find(R"("level":"fatal")"), std::string::npos) << result.output;
  EXPECT_NE(result.output.find(R"("error":"file/a: cannot make: Not a directory"})"),
            std::string::npos)
      << result.output;
}

TEST(ProgramEtcd, WaitsForTheLockOnItsDataDirectory) {
  const TempDirectory folder;
  Etcd first(folder.path(), kAnyPort + "--data-dir one");
  ASSERT_TRUE(first.says(kReady)) << first.output();
  const Etcd second(folder.path(), kAnyPort + "--data-dir one");
  Etcd third(folder.path(), kAnyPort + "--data-dir one");
  std::this_thread::sleep_for(std::chrono::milliseconds(500));
  EXPECT_EQ(second.output().find(kReady), std::string::npos);

  const int status = third.end(SIGTERM);
  (void)first.end(SIGKILL);

  EXPECT_TRUE(WIFSIGNALED(status)) << "who waits can be ended";
  EXPECT_TRUE(second.says(kReady)) << second.output();
}

TEST(ProgramEtcd, StartsFreshInADataDirLeftByAFailedStart) {
  const TempDirectory folder;
  for (const bool has_empty_db : {false, true}) {
    const std::string data = folder.path() + (has_empty_db ? "/a" : "/b");
    std::filesystem::create_directories(data + "/member/snap");
    ASSERT_TRUE(!has_empty_db || platform::write_file(data + "/member/snap/db", ""));
    const std::string flags = kAnyPort + "--as v3.6.4 --log-level INFO --data-dir ";
    Etcd etcd(folder.path(), flags + data);
    EXPECT_TRUE(etcd.says(kReady)) << etcd.output();
  }
}

TEST(ProgramServe, LeavesAValidRecordingAfterSigkillOrSighup) {
  for (const int signal : {SIGKILL, SIGHUP}) {
    const TempDirectory folder;
    std::filesystem::create_directories(folder.path());
    const std::string file = folder.path() + "/run.orrery";
    testing::Serving serving("--members 1 --listen-client-port 0", file);
    const Output put = shell("curl -s --noproxy '*' -d '{\"key\":\"YQ==\"}' http://" +
                             serving.endpoints() + "/v3/kv/put");
    ASSERT_EQ(put.status, 0) << put.output;

    (void)serving.end(signal);

    const Output checked = shell(std::string("'") + ORRERY_PROGRAM + "' check-history " + file);
    EXPECT_EQ(checked.status, 0) << checked.output;
    EXPECT_EQ(platform::names_in(folder.path()), std::vector<std::string>{"run.orrery"});
  }
}

TEST(ProgramEtcd, HonorsTheLogLevelAndLogOutputs) {
  const TempDirectory folder;
  const Etcd quiet(folder.path(), kAnyPort + "--data-dir a --log-level=warn --logger=zap");
  const Etcd loud(
      folder.path(),
      kAnyPort + "--data-dir b --as v3.4.23 --logger=zap --log-outputs=" + folder.path() + "/out");
  for (int i = 0; i < 200 && !platform::file_exists(folder.path() + "/a/member/snap/db"); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  EXPECT_EQ(quiet.output(), "");
  std::string output;
  for (int i = 0; i < 200 && output.find(kReady) == std::string::npos; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    output = platform::read_file(folder.path() + "/out").value_or("");
  }
  EXPECT_NE(output.find(R"("msg":"ready to serve client requests")"), std::string::npos) << output;
  EXPECT_EQ(loud.output(), "");
}

// Its log file is also reopened for each line.
TEST(ProgramEtcd, WarnsAndSurvivesWhenClientsUseUpItsFileDescriptors) {
  const TempDirectory folder;
  const std::string log = folder.path() + "/out";
  const Etcd etcd(folder.path(), kAnyPort + "--log-outputs=stderr," + log, "ulimit -n 64 &&");
  const std::string endpoint = etcd.endpoint();
  std::vector<std::unique_ptr<testing::Line>> lines;
  lines.reserve(80);
  for (int i = 0; i < 80; ++i) lines.push_back(std::make_unique<testing::Line>(endpoint));

  EXPECT_TRUE(etcd.says("80% of file descriptors are used")) << etcd.output();
  EXPECT_NE(platform::read_file(log).value_or("").find("80% of file descriptors are used"),
            std::string::npos);
  lines.clear();
  EXPECT_TRUE(answer(endpoint, "GET /version", "Connection: close\r\n").starts_with("200 "));
}

TEST(ProgramEtcd, TheJoinCommandTurnsAProcessRecordingIntoAReplayableRun) {
  const TempDirectory folder;
  Etcd etcd(folder.path(), kAnyPort + "--name one", "ORRERY_RECORD=one.orrery");
  const std::string put = R"({"key": "YQ==", "value": "YQ=="})";
  ASSERT_TRUE(
      answer(etcd.endpoint(), "POST /v3/kv/put", "Connection: close\r\n", put).starts_with("200 "));
  (void)etcd.end(SIGTERM);
  const std::string program = "cd '" + folder.path() + "' && '" + ORRERY_PROGRAM + "' ";

  const Output run = shell(program + "join one.orrery -o all.orrery");

  EXPECT_EQ(run.status, 0) << run.output;
  EXPECT_NE(run.output.find("; each member ends in the same state as in its recording\n"),
            std::string::npos)
      << run.output;
  EXPECT_EQ(shell(program + "replay all.orrery").status, 0);
  for (const char* file : {"/one.orrery", "/all.orrery"}) {
    EXPECT_EQ(std::filesystem::status(folder.path() + file).permissions(),
              std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
  }
  ASSERT_TRUE(platform::write_file(folder.path() + "/words", "no run\n"));
  const Output none = shell(program + "join one.orrery words -o more.orrery");
  EXPECT_EQ(none.status, 2);
  EXPECT_NE(none.output.find("the first line of a saved run"), std::string::npos) << none.output;
}

class RunningEtcdProgram : public testing::WithEtcdctl {};

TEST_F(RunningEtcdProgram, ListensOnAUnixSocket) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(),
                  "--listen-client-urls unix://localhost:1 "
                  "--advertise-client-urls unix://localhost:1");
  ASSERT_TRUE(etcd.says(kReady)) << etcd.output();

  const Output put =
      shell("cd '" + folder.path() + "' && " + command("unix://localhost:1") + "put a b");

  EXPECT_EQ(put.output, "OK\n");
}

TEST_F(RunningEtcdProgram, ASimpleTokenHasTheConfiguredTtl) {
  const TempDirectory folder;
  // At the default cost, a sanitized build spends the whole TTL on checking the password.
  const Etcd etcd(folder.path(), kAnyPort + "--auth-token-ttl 2 --bcrypt-cost 4");
  const std::string endpoint = etcd.endpoint();
  for (const char* line : {"user add root:pw", "user grant-role root root", "auth enable"}) {
    EXPECT_EQ(ctl(endpoint, line).status, 0) << line;
  }
  const std::string ask =
      "python3 -c 'import http.client, json, sys, time\n"
      "def post(path, body, token=None):\n"
      "    k = http.client.HTTPConnection(sys.argv[1])\n"
      "    k.request(\"POST\", path, json.dumps(body), {\"Authorization\": token} if token else "
      "{})\n"
      "    r = k.getresponse()\n"
      "    return r.status, json.loads(r.read())\n"
      "token = post(\"/v3/auth/authenticate\", {\"name\": \"root\", \"password\": "
      "\"pw\"})[1][\"token\"]\n"
      "for pause in 1, 1, 1, 4:\n"
      "    time.sleep(pause)\n"
      "    print(post(\"/v3/kv/range\", {\"key\": \"YQ==\"}, token)[0])' " +
      endpoint;

  // Each use lets it live on.
  EXPECT_EQ(shell(ask).output, "200\n200\n200\n401\n");
}

TEST_F(RunningEtcdProgram, ForceNewClusterTurnsOneMemberIntoACluster) {
  const TempDirectory folder;
  std::string data;
  {
    Etcd three(folder.path(), kAnyPort + "--members 3 --data-dir three");
    data = three.endpoint();
    EXPECT_EQ(ctl(data, "put a 1").output, "OK\n");
    (void)three.end(SIGTERM);
  }

  Etcd alone(folder.path(), kAnyPort + "--data-dir three/n2 --name two --force-new-cluster");
  const std::string endpoint = alone.endpoint();

  EXPECT_EQ(ctl(endpoint, "get a").output, "a\n1\n") << alone.output();
  const std::string members = ctl(endpoint, "member list").output;
  EXPECT_EQ(std::ranges::count(members, '\n'), 1) << members;
  EXPECT_NE(members.find(", two, "), std::string::npos) << members;
  EXPECT_EQ(ctl(endpoint, "put a 2").output, "OK\n");
  (void)alone.end(SIGKILL);
  const Etcd again(folder.path(), kAnyPort + "--data-dir three/n2 --name two");
  EXPECT_EQ(ctl(again.endpoint(), "get a").output, "a\n2\n") << again.output();
}

// Who puts back an old store behind a newer snapshot of the log is told which file would be needed.
TEST_F(RunningEtcdProgram, ABackendOlderThanTheWalSnapshotFailsStartup) {
  const TempDirectory folder;
  const std::string flags = kAnyPort + "--data-dir a --snapshot-count 5";
  const std::string store = folder.path() + "/a/member/snap/db";
  {
    Etcd first(folder.path(), flags);
    ASSERT_FALSE(first.endpoint().empty());
    (void)first.end(SIGTERM);
  }
  std::filesystem::copy_file(store, folder.path() + "/old");
  {
    Etcd second(folder.path(), flags);
    for (int i = 0; i < 20; ++i) EXPECT_EQ(ctl(second.endpoint(), "put a 1").output, "OK\n");
    EXPECT_TRUE(second.says("saved snapshot to disk")) << second.output();
    (void)second.end(SIGTERM);
  }
  std::filesystem::copy_file(folder.path() + "/old", store,
                             std::filesystem::copy_options::overwrite_existing);

  const Etcd third(folder.path(), flags);

  EXPECT_TRUE(
      third.says("failed to find database snapshot file (snap: snapshot file doesn't exist)"))
      << third.output();
}

TEST_F(RunningEtcdProgram, AGracefulStopCommitsTheNewestKeys) {
  for (const std::string release : {"3.4", "3.6"}) {
    const TempDirectory folder;
    Etcd one(folder.path(), text("{}--logger zap --data-dir a --as {}", kAnyPort, release));
    const std::string body = R"({"key":"YQ==","value":"dHJlYXN1cmU="})";
    EXPECT_TRUE(answer(one.endpoint(), "POST /v3/kv/put", "", body).starts_with("200"));

    (void)one.end(SIGTERM);

    const std::string store = platform::read_file(folder.path() + "/a/member/snap/db").value_or("");
    EXPECT_NE(store.find("treasure"), std::string::npos) << release;
  }
}

// The WAL's disk has failed or been removed, and the backend is on another.
TEST_F(RunningEtcdProgram, ASingleMemberKeepsItsKeysWhenItsWalIsMissing) {
  for (const std::string& more : {std::string(), std::string(" --wal-dir log")}) {
    const TempDirectory folder;
    const std::string flags = text("{}--data-dir a{}", kAnyPort, more);
    {
      Etcd first(folder.path(), flags);
      for (int i = 0; i < 5; ++i) EXPECT_EQ(ctl(first.endpoint(), "put a 1").output, "OK\n");
      (void)first.end(SIGTERM);
    }
    std::filesystem::remove_all(folder.path() + (more.empty() ? "/a/member/wal" : "/log"));
    {
      Etcd second(folder.path(), flags);
      EXPECT_EQ(ctl(second.endpoint(), "get a").output, "a\n1\n") << second.output();
      EXPECT_TRUE(second.says("the WAL is missing")) << second.output();
      EXPECT_EQ(ctl(second.endpoint(), "put b 2").output, "OK\n");
      (void)second.end(SIGKILL);
    }
    const Etcd third(folder.path(), flags);
    EXPECT_EQ(ctl(third.endpoint(), "get b").output, "b\n2\n") << third.output();
  }
}

TEST_F(RunningEtcdProgram, AClusterMemberWithoutItsWalRefusesToStartAndKeepsItsStore) {
  const TempDirectory folder;
  const std::string flags = kAnyPort + "--members 3 --data-dir three";
  const std::string path = folder.path() + "/three/n2/member/snap/db";
  const auto holds_treasure = [&] {
    return platform::read_file(path).value_or("").find("treasure") != std::string::npos;
  };
  {
    Etcd first(folder.path(), flags);
    EXPECT_EQ(ctl(first.endpoint(), "put a treasure").output, "OK\n");
    // A member's store is written a moment after its log.
    for (int i = 0; i < 100 && !holds_treasure(); ++i) {
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    ASSERT_TRUE(holds_treasure());
    (void)first.end(SIGTERM);
  }
  std::filesystem::remove_all(folder.path() + "/three/n2/member/wal");
  const std::string store = platform::read_file(path).value_or("");

  const Etcd second(folder.path(), flags);

  EXPECT_TRUE(second.says("the member's WAL is missing")) << second.output();
  EXPECT_FALSE(store.empty());
  EXPECT_EQ(platform::read_file(path).value_or(""), store);
}

// Without a key it may still have voted.
TEST_F(RunningEtcdProgram, AClusterMemberWithoutItsWalRefusesToStartEvenWithoutKeys) {
  const TempDirectory folder;
  const std::string flags = kAnyPort + "--members 3 --data-dir three";
  {
    Etcd first(folder.path(), flags);
    ASSERT_FALSE(first.endpoint().empty());
    (void)first.end(SIGTERM);
  }
  std::filesystem::remove_all(folder.path() + "/three/n2/member/wal");

  const Etcd second(folder.path(), flags);

  EXPECT_TRUE(second.says("the member's WAL is missing")) << second.output();
}

TEST_F(RunningEtcdProgram, AWalFromAnotherClusterIsRejectedAndTheBackendIsUnchanged) {
  const TempDirectory folder;
  const auto flags = [](const std::string& name) {
    return kAnyPort + "--data-dir " + name + " --initial-cluster-token " + name;
  };
  for (const std::string name : {"a", "b"}) {
    Etcd one(folder.path(), flags(name));
    EXPECT_EQ(ctl(one.endpoint(), "put a treasure").output, "OK\n");
    (void)one.end(SIGTERM);
  }
  const std::string member = folder.path() + "/a/member";
  std::filesystem::remove_all(member + "/wal");
  std::filesystem::copy(folder.path() + "/b/member/wal", member + "/wal");
  const std::string store = platform::read_file(member + "/snap/db").value_or("");

  const Etcd mixed(folder.path(), flags("a"));

  EXPECT_TRUE(mixed.says("belongs to a different cluster than the WAL")) << mixed.output();
  EXPECT_EQ(platform::read_file(member + "/snap/db").value_or(""), store);
}

TEST(ProgramEtcd, TheVersionFlagPrintsTheEmulatedPatchReleaseOrSuggestsTheNearest) {
  const auto version = [](const std::string& as) {
    return shell(std::string("'") + ORRERY_PROGRAM + "' etcd --as " + as + " --version").output;
  };
  EXPECT_TRUE(version("v3.5.26").starts_with("etcd Version: 3.5.26\n")) << version("v3.5.26");
  EXPECT_NE(version("v3.5.99").find("the nearest known release is v3.5.37"), std::string::npos);
}

TEST(ProgramEtcd, ADefragmentationFailsOnAFullDiskAndTheMemberKeepsServing) {
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path() + "/small");
  if (shell("unshare -rmpf mount -t tmpfs none '" + folder.path() + "/small'").status != 0) {
    GTEST_SKIP() << "no small disk can be made here";
  }
  // The WAL and the backend fit, but a copy of the backend does not.
  Etcd etcd(folder.path(), kAnyPort + "--data-dir small/d", "",
            text("unshare -rmpf --kill-child sh -c 'mount -t tmpfs -o size=5m none small && exec "
                 "\"{}\" etcd \"$@\"' sh",
                 ORRERY_PROGRAM));
  const std::string endpoint = etcd.endpoint();
  const auto post = [&](const std::string& path, const std::string& body) {
    return answer(endpoint, "POST /v3/" + path, "Connection: close\r\n", body);
  };
  // The values must not decode to zeros, which become holes in the file and take no space.
  const auto put = [&](const char* key, std::size_t size) {
    return post("kv/put", text(R"({{"key":"{}","value":"{}"}})", key, std::string(size, 'x')));
  };
  // A commit copies the last leaf. With small values that copy fits, however the puts fall into batches.
  for (int i = 0; i < 60; ++i) ASSERT_TRUE(put("YQ==", 40'000).starts_with("200 "));

  const std::string refused = post("maintenance/defragment", "{}");

  EXPECT_NE(refused.find("no space left on device"), std::string::npos) << refused;
  EXPECT_TRUE(put("Yw==", 4).starts_with("200 ")) << etcd.output();
}

TEST(ProgramEtcd, TheCopyOfAnInterruptedDefragmentationIsRemovedAtStartup) {
  const TempDirectory folder;
  const std::string copy = folder.path() + "/d/member/snap/db.tmp.1";
  ASSERT_TRUE(Etcd(folder.path(), kAnyPort + "--data-dir d").says(kReady));
  ASSERT_TRUE(platform::write_file(copy, "half a copy"));

  const Etcd again(folder.path(), kAnyPort + "--data-dir d");

  ASSERT_TRUE(again.says(kReady)) << again.output();
  EXPECT_FALSE(platform::file_exists(copy));
}

}  // namespace
}  // namespace orrery::net
