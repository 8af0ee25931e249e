// Tests clusters whose members run in separate processes.
#include "tests/tools/serve/peer/others.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "source_dir.h"
#include "tests/tools/serve/etcd_process.h"

namespace orrery::net {
namespace {

using testing::Etcd;
using testing::kReady;
using testing::Output;
using testing::ProcessCluster;

TEST_F(ProcessCluster, ThreeProcessesFormAClusterThatSurvivesTheLossOfEach) {
  for (std::size_t at = 0; at < 3; ++at) start(at, 3);
  for (std::size_t at = 0; at < 3; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
    EXPECT_EQ(ctl_with_retry(at, "put k" + std::to_string(at) + " " + kNames.at(at)), "OK\n");
  }
  for (std::size_t at = 0; at < 3; ++at) {
    (void)running_.at(at)->end(SIGKILL);
    EXPECT_EQ(ctl_with_retry((at + 1) % 3, "put without" + std::to_string(at) + " 1"), "OK\n");
    start(at, 3);
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }

  const std::string all = ctl_with_retry(0, "get '' --prefix --keys-only");
  EXPECT_EQ(all, "k0\n\nk1\n\nk2\n\nwithout0\n\nwithout1\n\nwithout2\n\n");
  for (std::size_t at = 1; at < 3; ++at) {
    EXPECT_EQ(ctl_with_retry(at, "get '' --prefix --keys-only"), all);
  }
  const std::vector<std::string> same = hashes("7");
  EXPECT_EQ(same, std::vector<std::string>(3, same.front()));
}

// The id that `member list` has for the member with this peer address.
std::string id_in(const std::string& list, const std::string& address) {
  const std::size_t at = list.find(address);
  const std::size_t line = at == std::string::npos ? at : list.rfind('\n', at);
  const std::size_t begin = line == std::string::npos ? 0 : line + 1;
  return list.substr(begin, list.find(',', begin) - begin);
}

TEST_F(ProcessCluster, AMemberJoinsAsALearnerIsPromotedAndIsRemoved) {
  start(0, 1);
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  EXPECT_EQ(ctl_with_retry(0, "put before 1"), "OK\n");
  EXPECT_NE(
      ctl_with_retry(0, "member add b --learner --peer-urls=http://" + peers_[1]).find("added"),
      std::string::npos);

  start(1, 2, "existing");

  ASSERT_TRUE(running_[1]->says(kReady)) << running_[1]->output();
  const std::string id = id_in(ctl_with_retry(0, "member list"), peers_[1]);
  EXPECT_NE(ctl_with_retry(0, "member promote " + id).find("promoted"), std::string::npos) << id;
  EXPECT_EQ(ctl_with_retry(1, "get before"), "before\n1\n");
  EXPECT_EQ(ctl_with_retry(1, "put after 2"), "OK\n");
  EXPECT_NE(ctl_with_retry(0, "member remove " + id).find("removed"), std::string::npos);
  EXPECT_TRUE(running_[1]->says("the member has been permanently removed from the cluster"))
      << running_[1]->output();
  EXPECT_EQ(ctl_with_retry(0, "put alone 3"), "OK\n");
}

// Without the leadership transfer, no leader would be elected within two seconds.
TEST_F(ProcessCluster, AStoppingLeaderTransfersItsLeadership) {
  for (std::size_t at = 0; at < 3; ++at) {
    running_.at(at) =
        std::make_unique<Etcd>(folder_.path(), flags(at, 3) + " --election-timeout 5000");
  }
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady));
  std::size_t leader = 0;
  while (leader < 2 &&
         ctl_with_retry(leader, "endpoint status").find(", true, ") == std::string::npos) {
    ++leader;
  }

  (void)running_.at(leader)->end(SIGTERM);

  EXPECT_EQ(ctl(clients_[(leader + 1) % 3], "--command-timeout=2s put a 1").output, "OK\n");
}

TEST_F(ProcessCluster, ForceNewClusterRestartsOneOfThreeKilledMembersAloneWithItsData) {
  for (std::size_t at = 0; at < 3; ++at) start(at, 3);
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady));
  EXPECT_EQ(ctl_with_retry(0, "put a 1"), "OK\n");
  // That an entry is committed is on disk with the next one.
  EXPECT_EQ(ctl_with_retry(0, "put b 2"), "OK\n");
  for (std::size_t at = 0; at < 3; ++at) (void)running_.at(at)->end(SIGKILL);

  running_[0] = std::make_unique<Etcd>(folder_.path(), flags(0, 3) + " --force-new-cluster");

  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  const std::string members = ctl_with_retry(0, "member list");
  EXPECT_EQ(std::ranges::count(members, '\n'), 1) << members;
  EXPECT_EQ(ctl_with_retry(0, "get a"), "a\n1\n");
}

TEST_F(ProcessCluster, AWipedMemberCannotBootstrapAgain) {
  for (std::size_t at = 0; at < 3; ++at) start(at, 3);
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady));
  (void)running_[2]->end(SIGKILL);
  std::filesystem::remove_all(folder_.path() + "/c");

  start(2, 3);

  EXPECT_TRUE(running_[2]->says("has already been bootstrapped")) << running_[2]->output();
}

TEST_F(ProcessCluster, RecordingsOfKilledAndRestartedProcessesJoinIntoOneReplayableRun) {
  is_recorded_ = true;
  for (std::size_t at = 0; at < 3; ++at) start(at, 3);
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady));
  EXPECT_EQ(ctl_with_retry(0, "put before 1"), "OK\n");
  (void)running_[1]->end(SIGKILL);
  EXPECT_EQ(ctl_with_retry(2, "put without 2"), "OK\n");
  start(1, 3);
  ASSERT_TRUE(running_[1]->says(kReady)) << running_[1]->output();
  EXPECT_EQ(ctl_with_retry(1, "put after 3"), "OK\n");
  for (std::size_t at = 0; at < 3; ++at) (void)running_.at(at)->end(SIGKILL);

  const auto run = [&](const std::string& arguments) {
    return testing::shell("cd '" + folder_.path() + "' && '" + ORRERY_PROGRAM + "' " + arguments);
  };
  const Output joined = run("join a.orrery b.orrery b-2.orrery c.orrery -o all.orrery");
  EXPECT_EQ(joined.status, 0) << joined.output;
  EXPECT_NE(joined.output.find("n2 is b: b.orrery, b-2.orrery\n"), std::string::npos)
      << joined.output;
  EXPECT_NE(joined.output.find("each member ends in the same state as in its recording"),
            std::string::npos);
  const Output replayed = run("replay all.orrery");
  EXPECT_EQ(replayed.status, 0) << replayed.output;
}

TEST_F(ProcessCluster, AnswersUnknownPeersAsEtcdDoes) {
  start(0, 1);
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  const std::string head =
      "X-Server-From: 1\r\nX-Server-Version: 3.6.4\r\nX-Min-Cluster-Version: 3.0.0\r\n"
      "Connection: close\r\n";
  const auto response_to = [&](const std::string& request, const std::string& more,
                               const std::string& body = "") {
    const testing::Line line(peers_[0]);
    line.say(request + " HTTP/1.1\r\nHost: x\r\n" + more +
             "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
    const std::string whole = line.receive();
    return whole.substr(9, 3) + " " + whole.substr(whole.find("\r\n\r\n") + 4);
  };
  EXPECT_EQ(response_to("POST /raft", head + "X-Etcd-Cluster-ID: 99\r\n"),
            "412 cluster ID mismatch\n");
  EXPECT_EQ(response_to("POST /raft", "X-Server-Version: 2.3.0\r\n"), "412 incompatible version\n");
  EXPECT_EQ(response_to("GET /raft", head), "405 Method Not Allowed\n");
  EXPECT_EQ(response_to("GET /what", head), "404 404 page not found\n");
  EXPECT_TRUE(response_to("GET /version", "").starts_with("200 {\"etcdserver\":\"3.6.14"));
  const std::string members = testing::ask(peers_[0], "GET /members", "Connection: close\r\n");
  const std::size_t at = members.find("X-Etcd-Cluster-ID: ");
  const std::string cluster = members.substr(at, members.find("\r\n", at) + 2 - at);
  EXPECT_EQ(response_to("GET /raft/stream/msgapp/1", head + cluster),
            "404 error sender not found\n");
  EXPECT_EQ(response_to("GET /raft/stream/what/1", head + cluster), "404 invalid path\n");
  EXPECT_EQ(response_to("POST /raft", head + cluster, "\xff\xff"),
            "400 error unmarshalling raft message\n");
  EXPECT_EQ(response_to("POST /raft", head + cluster), "500 error processing raft message\n");
  EXPECT_EQ(response_to("POST /raft/snapshot", head + cluster, "short"),
            "400 failed to decode raft message (unexpected EOF)\n");
  EXPECT_EQ(ctl_with_retry(0, "put still 1"), "OK\n");
}

// One of three whose clock is behind and whose streams break, or carry nonsense.
TEST_F(ProcessCluster, TwoMembersContinueBesideAMisbehavingOne) {
  const std::string port = peers_[2].substr(peers_[2].rfind(':') + 1);
  const Etcd odd(
      folder_.path(), port, "",
      std::string("python3 -B '") + ORRERY_SOURCE_DIR + "/tests/tools/serve/peer/odd_member.py'");
  ASSERT_TRUE(odd.says("serves")) << odd.output();
  for (std::size_t at = 0; at < 2; ++at) start(at, 3);
  for (std::size_t at = 0; at < 2; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
    EXPECT_EQ(ctl_with_retry(at, "put k" + std::to_string(at) + " 1"), "OK\n");
    for (const char* expected :
         {"prober found high clock drift", "failed to parse type 255 in msgappv2 stream",
          "lost TCP streaming connection with remote peer",
          "peer became inactive (message send to peer failed)"}) {
      EXPECT_TRUE(running_.at(at)->says(expected)) << running_.at(at)->output();
    }
    EXPECT_EQ(ctl_with_retry(at, "put k" + std::to_string(at) + " 2"), "OK\n");
  }
}

TEST_F(ProcessCluster, MembersWithDifferentClusterTokensLogAClusterIdMismatch) {
  start(0, 2);
  running_[1] =
      std::make_unique<Etcd>(folder_.path(), flags(1, 2) + " --initial-cluster-token other");
  for (std::size_t at = 0; at < 2; ++at) {
    for (const char* expected :
         {"request cluster ID mismatch",
          "request sent was ignored by remote peer due to cluster ID mismatch",
          "failed to publish local member to cluster through raft"}) {
      EXPECT_TRUE(running_.at(at)->says(expected)) << running_.at(at)->output();
    }
  }
}

// Runs a member on a two-megabyte disk, and leaves its files in `folder` when it ends. It is killed with its parent.
std::string on_small_disk(const std::string& folder) {
  return "unshare -rmpf --kill-child sh -c 'mount -t tmpfs -o size=2m none small || exit 9; \"" +
         std::string(ORRERY_PROGRAM) + "\" etcd \"$@\"; status=$?; cp -r small/c " + folder +
         "; exit $status' sh";
}

TEST_F(ProcessCluster, AFullDiskStopsOnlyItsMemberWhichRestartsOnceThereIsSpace) {
  std::filesystem::create_directories(folder_.path() + "/small");
  if (testing::shell("unshare -rmpf mount -t tmpfs none '" + folder_.path() + "/small'").status !=
      0) {
    GTEST_SKIP() << "no small disk can be made here";
  }
  for (std::size_t at = 0; at < 2; ++at) start(at, 3);
  running_[2] = std::make_unique<Etcd>(folder_.path(), flags(2, 3) + " --data-dir small/c", "",
                                       on_small_disk(folder_.path()));
  for (std::size_t at = 0; at < 3; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }

  const std::string value(100'000, 'x');
  for (int i = 0; i < 20; ++i) {
    EXPECT_EQ(ctl_with_retry(static_cast<std::size_t>(i % 2), text("put k{} {}", i, value)),
              "OK\n");
  }

  EXPECT_TRUE(running_[2]->says("no space left on device\"")) << running_[2]->output();
  EXPECT_EQ(running_[2]->end(0) >> 8, 1);
  start(2, 3);
  ASSERT_TRUE(running_[2]->says(kReady)) << running_[2]->output();
  const std::vector<std::string> same = hashes("21");
  EXPECT_EQ(same, std::vector<std::string>(3, same.front()));
}

}  // namespace
}  // namespace orrery::net
