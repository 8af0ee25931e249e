// Replays the recorded sessions with upstream etcdctl against `orrery serve`.
#include <csignal>
#include <filesystem>
#include <string>
#include <unistd.h>

#include <gtest/gtest.h>

#include "source_dir.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/reserved_port.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using testing::etcdctl;
using testing::Output;
using testing::Serving;
using testing::shell;
using testing::TempDirectory;

const std::string kReplayScript =
    std::string(ORRERY_SOURCE_DIR) + "/tests/golden/etcdctl/replay.py";

class Etcdctl : public testing::WithEtcdctl {
 protected:
  static Output cases(const Serving& serving) {
    return shell("python3 -B '" + kReplayScript + "' --etcdctl '" + etcdctl() + "' --endpoints " +
                 serving.endpoints());
  }
};

TEST_F(Etcdctl, GetsEtcdsRecordedResponsesFromOneMember) {
  if (const std::string why = upstream::unavailable(); !why.empty()) GTEST_SKIP() << why;
  Serving serving("--as v3.4.23 --listen-client-port 0");

  const Output result = cases(serving);

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_NE(result.output.find("30 passed, 0 failed"), std::string::npos) << result.output;
  EXPECT_EQ(serving.end(), 0);
}

TEST_F(Etcdctl, GetsEtcdsRecordedResponsesFromThreeMembersAndTheRunReplays) {
  if (const std::string why = upstream::unavailable(); !why.empty()) GTEST_SKIP() << why;
  const std::string file =
      (std::filesystem::temp_directory_path() / ("door-" + std::to_string(::getpid()))).string() +
      ".orrery";
  Serving serving("--as v3.4.23 --members 3 --listen-client-port 0,0,0", file);

  const Output result = cases(serving);

  EXPECT_EQ(result.status, 0) << result.output;
  EXPECT_NE(result.output.find("30 passed, 0 failed"), std::string::npos) << result.output;
  EXPECT_EQ(serving.end(), 0);
  const Output replayed = shell(std::string("'") + ORRERY_PROGRAM + "' replay '" + file + "'");
  EXPECT_EQ(replayed.status, 0) << replayed.output;
  std::filesystem::remove(file);
}

TEST_F(Etcdctl, WhatWasAcknowledgedIsThereAfterAKillAndARestart) {
  const TempDirectory folder;
  const std::string arguments =
      "--as v3.4.23 --listen-client-port 0 --data-dir '" + folder.path() + "'";
  {
    Serving serving(arguments);
    EXPECT_EQ(ctl(serving, "put a 1").output, "OK\n");
    EXPECT_EQ(ctl(serving, "put b 2").output, "OK\n");
    EXPECT_NE(ctl(serving, "lease grant 600").output.find("granted"), std::string::npos);
    (void)serving.end(SIGKILL);
  }

  Serving again(arguments);

  EXPECT_EQ(ctl(again, "get --prefix ''").output, "a\n1\nb\n2\n");
  EXPECT_NE(ctl(again, "lease list").output.find("found 1 leases"), std::string::npos);
  EXPECT_NE(ctl(again, "lease grant 600").output.find("granted"), std::string::npos);
  EXPECT_NE(ctl(again, "member list").output.find(again.endpoints()), std::string::npos);
  EXPECT_EQ(ctl(again, "put a 3").output, "OK\n");
}

TEST_F(Etcdctl, UpstreamEtcdContinuesFromTheDataDirectory) {
  const TempDirectory folder;
  Serving serving("--as v3.4.23 --listen-client-port 0 --data-dir '" + folder.path() + "'");
  EXPECT_EQ(ctl(serving, "put a 1").output, "OK\n");
  EXPECT_EQ(serving.end(), 0);
  const std::string endpoint = testing::reserve_address();

  const Output upstream = shell(
      "'" + std::string(ORRERY_STOCK_FOLDER) + "/usr/bin/etcd' --name n1 --data-dir '" +
      folder.path() + "' --listen-client-urls http://" + endpoint +
      " --advertise-client-urls http://" + endpoint +
      " --listen-peer-urls http://127.0.0.1:0 >/dev/null 2>&1 & pid=$!; "
      "for i in $(seq 40); do sleep 0.5; ETCDCTL_API=3 '" +
      etcdctl() + "' --endpoints " + endpoint + " get a 2>/dev/null && break; done; kill $pid");

  EXPECT_NE(upstream.output.find("a\n1\n"), std::string::npos) << upstream.output;
}

Output monitor_once(const std::string& endpoints) {
  return shell(std::string("'") + ORRERY_PROGRAM + "' monitor --once --endpoints " + endpoints);
}

TEST_F(Etcdctl, TheMonitorCommandsExitCodeDistinguishesEqualDivergedAndUnreachableMembers) {
  Serving three("--members 3 --listen-client-port 0,0,0");
  Serving other("--listen-client-port 0");
  EXPECT_EQ(ctl(three, "put a 1").output, "OK\n");
  EXPECT_EQ(ctl(other, "put a 2").output, "OK\n");

  const Output agree = monitor_once(three.endpoints());
  EXPECT_EQ(agree.status, 0) << agree.output;
  const Output differ = monitor_once(three.endpoints() + "," + other.endpoints());
  EXPECT_EQ(differ.status, 1) << differ.output;
  EXPECT_NE(differ.output.find("DIFFER at revision 2"), std::string::npos) << differ.output;
  EXPECT_EQ(monitor_once(testing::reserve_address()).status, 2);
}

TEST_F(Etcdctl, TheMonitorCommandReportsDifferingAuthRevisions) {
  Serving one("--listen-client-port 0");
  Serving other("--listen-client-port 0");
  EXPECT_EQ(ctl(one, "role add r").output, "Role r created\n");

  for (const std::string& both :
       {one.endpoints() + "," + other.endpoints(), other.endpoints() + "," + one.endpoints()}) {
    const Output differ = monitor_once(both);
    EXPECT_EQ(differ.status, 1) << differ.output;
    EXPECT_NE(differ.output.find("DIFFER in their auth revisions: 2 and 1"), std::string::npos)
        << differ.output;
  }
}

TEST(ProgramEtcd, AMemberMissingFromTheInitialClusterIsRefused) {
  const Output result = shell(std::string("'") + ORRERY_PROGRAM +
                              "' etcd --initial-cluster a=http://127.0.0.1:1,b=http://127.0.0.1:2");
  EXPECT_EQ(result.status, 1);
  EXPECT_NE(result.output.find("couldn't find local name"), std::string::npos) << result.output;
}

TEST(ProgramEtcd, ANonLoopbackAddressNeedsListenAny) {
  const Output result = shell(std::string("'") + ORRERY_PROGRAM + "' serve --listen-host 0.0.0.0");
  EXPECT_EQ(result.status, 2);
  EXPECT_NE(result.output.find("--listen-any"), std::string::npos) << result.output;
}

TEST(ProgramEtcd, WhenNamedEtcdItLogsTheReadyLineThatTestSuitesWaitFor) {
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  std::filesystem::create_symlink(ORRERY_PROGRAM, folder.path() + "/etcd");

  const Output result =
      shell("cd '" + folder.path() +
            "' && ETCD_NAME=one ETCD_DATA_DIR=data ORRERY_AS=v3.4.23 timeout -s TERM 3 "
            "./etcd -listen-client-urls http://127.0.0.1:0 "
            "--advertise-client-urls=http://127.0.0.1:1234,http://localhost:1234");

  for (const char* line : {"etcdserver: published {Name:one ClientURLs:[http://127.0.0.1:1234 "
                           "http://localhost:1234]} to cluster",
                           "embed: ready to serve client requests",
                           "enabled capabilities for version 3.4", "received terminated signal"}) {
    EXPECT_NE(result.output.find(line), std::string::npos) << line << " in\n" << result.output;
  }
  EXPECT_TRUE(std::filesystem::exists(folder.path() + "/data/member/snap/db"));
}

}  // namespace
}  // namespace orrery::net
