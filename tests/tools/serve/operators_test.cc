// Tests what operators see of a cluster member: a learner's probes, metrics before an election, and the peer pages.
#include <chrono>
#include <csignal>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/files.h"
#include "serve/client/grpc_client.h"
#include "tests/tools/serve/peer/others.h"
#include "tests/tools/serve/reserved_port.h"
#include "wal/snap.h"

namespace orrery::net {
namespace {

using testing::answer;
using testing::Etcd;
using ::testing::HasSubstr;
using testing::kReady;
using testing::Output;
using testing::shell;

// Makes its own requests, so it needs no upstream program.
class OperatorInterfaces : public testing::ProcessCluster {
 protected:
  void SetUp() override {}

  void start_with_flags(std::size_t at, std::size_t members, const std::string& more) {
    running_.at(at) = std::make_unique<Etcd>(folder_.path(), flags(at, members) + " " + more);
  }
  std::string as_client(const std::string& path, const std::string& body) const {
    return answer(clients_[0], "POST /v3/" + path, "Connection: close\r\n", body);
  }
  // Until the answer has these words, for at most 20 seconds.
  static std::string awaited(const std::string& endpoint, const std::string& request,
                             const std::string& expected) {
    std::string out;
    for (int i = 0; i < 100 && out.find(expected) == std::string::npos; ++i) {
      out = answer(endpoint, request);
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
    return out;
  }
  // What is said against it; empty = nothing.
  static std::string called(const std::string& endpoint, std::string_view method,
                            BytesView request = {}) {
    GrpcClient client(endpoint);
    return method.ends_with("Stream") ? client.ask_stream(method, request, seconds(5)).message
                                      : client.ask(method, request, seconds(5)).message;
  }
};

TEST_F(OperatorInterfaces, ALearnerIsHealthyButNotReadyRefusesRpcsAndAppearsInPeerMetrics) {
  start_with_flags(0, 1, "--as v3.7.0");
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  const std::string learner = R"({"peerURLs":["http://)" + peers_[1] + R"("],"isLearner":true})";
  ASSERT_THAT(as_client("cluster/member/add", learner), HasSubstr(R"("isLearner":true)"));
  running_[1] = std::make_unique<Etcd>(folder_.path(), flags(1, 2, "existing") + " --as v3.7.0");
  ASSERT_TRUE(running_[1]->says(kReady)) << running_[1]->output();

  EXPECT_EQ(answer(clients_[1], "GET /health"), R"(200 {"health":"true","reason":""})");
  EXPECT_EQ(answer(clients_[1], "GET /readyz/linearizable_read"), "200 ok\n");
  EXPECT_THAT(answer(clients_[1], "GET /readyz"),
              HasSubstr("[-]non_learner failed: not supported for learner\n"));
  constexpr std::string_view kRefused = "etcdserver: rpc not supported for learner";
  constexpr std::string_view kCheck = "/grpc.health.v1.Health/Check";
  constexpr std::string_view kStream = "/etcdserverpb.KV/RangeStream";
  const Bytes key_a =
      "\x0a\x01"
      "a";
  EXPECT_EQ(called(clients_[0], kCheck), "");
  EXPECT_EQ(called(clients_[1], kCheck), kRefused);
  EXPECT_EQ(called(clients_[0], kStream, key_a), "");
  EXPECT_EQ(called(clients_[1], kStream, key_a), kRefused);
  // Five seconds after the start.
  EXPECT_THAT(awaited(clients_[0], "GET /metrics", "etcd_network_peer_round_trip_time_seconds"),
              HasSubstr("etcd_network_peer_round_trip_time_seconds_bucket{To=\""));
  const std::string page = answer(clients_[0], "GET /metrics");
  for (const char* name :
       {"etcd_network_active_peers{Local=\"", "etcd_network_peer_sent_bytes_total{To=\"",
        "etcd_network_peer_received_bytes_total{From=\"",
        "etcd_server_client_requests_total{client_api_version="}) {
    EXPECT_THAT(page, HasSubstr(name));
  }
}

TEST_F(OperatorInterfaces, MetricsAndHealthAreShownBeforeThereIsALeader) {
  const std::string watched = testing::reserve_address();
  start_with_flags(0, 3, "--listen-metrics-urls http://" + watched);

  EXPECT_EQ(awaited(watched, "GET /health", "503"),
            "503 {\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n");
  EXPECT_THAT(answer(watched, "GET /metrics"), HasSubstr("\netcd_server_has_leader 0\n"));
  EXPECT_EQ(answer(watched, "GET /livez"), "200 ok\n");
}

TEST_F(OperatorInterfaces, PeerUrlsServeGrpcUntil35) {
  start_with_flags(0, 1, "--as v3.5.21");
  start_with_flags(1, 2, "--as v3.6.4 --initial-cluster b=http://" + peers_[1]);
  for (const std::size_t at : {0U, 1U}) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }

  EXPECT_EQ(called(peers_[0], "/etcdserverpb.Maintenance/Status"), "");
  EXPECT_NE(called(peers_[1], "/etcdserverpb.Maintenance/Status"), "");
}

TEST_F(OperatorInterfaces, ThePeerHashKvEndpointReturnsAHashOrASpecificError) {
  start_with_flags(0, 1, "");
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  const auto hash = [&](const std::string& request, const std::string& body) {
    return answer(peers_[0], request + " /members/hashkv", "Connection: close\r\n", body);
  };

  EXPECT_THAT(hash("GET", R"({"revision":0})"), HasSubstr(R"(200 {"header":{"revision":1})"));
  EXPECT_EQ(hash("GET", R"({"revision":99})"),
            "400 mvcc: required revision is a future revision\n");
  EXPECT_EQ(hash("GET", "?"), "400 error unmarshalling request\n");
  EXPECT_EQ(hash("POST", R"({"revision":0})"), "405 Method Not Allowed\n");
}

TEST_F(OperatorInterfaces, V36RefusesToStartWithCustomKeysInTheV2Store) {
  start_with_flags(0, 1, "--as v3.5.21 --snapshot-count=2");
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  for (int i = 0; i < 8; ++i) (void)as_client("kv/put", R"({"key":"YQ==","value":"YQ=="})");
  (void)running_[0]->end(SIGTERM);
  std::string changed;
  for (const auto& one : std::filesystem::directory_iterator(folder_.path() + "/a/member/snap")) {
    if (one.path().extension() != ".snap") continue;
    auto snapshot = wal::decode_snap(platform::read_file(one.path()).value_or(""));
    ASSERT_TRUE(snapshot);
    std::string store(snapshot->data.view());
    const std::size_t at = store.rfind(R"("Children":{})");
    ASSERT_NE(at, std::string::npos) << store;
    store.replace(at, 13, R"("Children":{"k":{"Path":"/1/k","Value":"v"}})");
    snapshot->data = Blob(store);
    ASSERT_TRUE(platform::write_file(one.path(), wal::encode_snap(*snapshot)));
    changed = one.path();
  }
  ASSERT_NE(changed, "");

  start_with_flags(0, 1, "--as v3.6.4");
  EXPECT_TRUE(
      running_[0]->says("detected disallowed custom content in v2store for stage "
                        "--v2-deprecation=write-only"))
      << running_[0]->output();
  start_with_flags(0, 1, "--as v3.5.21");
  EXPECT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
}

TEST_F(OperatorInterfaces, LivezAndReadyzExistSinceTheirPatch) {
  start_with_flags(0, 1, "--as v3.4.28");
  start_with_flags(1, 2, "--as v3.4.29 --initial-cluster b=http://" + peers_[1]);
  for (const std::size_t at : {0U, 1U}) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }

  EXPECT_EQ(answer(clients_[0], "GET /readyz"), "404 404 page not found\n");
  EXPECT_EQ(answer(clients_[1], "GET /readyz?verbose"),
            "200 [+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\nok\n");
}

TEST_F(OperatorInterfaces, ADowngradeIsAnsweredWithTheClustersVersion) {
  start_with_flags(0, 1, "--as v3.6.4");
  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();

  EXPECT_THAT(as_client("maintenance/downgrade", R"({"action":"VALIDATE","version":"3.5"})"),
              HasSubstr(R"("version":"3.6")"));
}

TEST_F(OperatorInterfaces, Base64MayHaveLineBreaks) {
  start_with_flags(0, 1, "--as v3.4.23");
  start_with_flags(1, 2, "--as v3.6.4 --initial-cluster b=http://" + peers_[1]);
  for (const std::size_t at : {0U, 1U}) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
    const auto put = [&](const std::string& key) {
      return answer(clients_[at], "POST /v3/kv/put", "Connection: close\r\n",
                    R"({"key":")" + key + R"(","value":"YQ=="})");
    };
    EXPECT_TRUE(put(R"(Zm9v\nYmFy)").starts_with("200 ")) << put(R"(Zm9v\nYmFy)");
    // What stands behind the padding counts for the newest gateway, as its length does.
    EXPECT_EQ(put(R"(Zg==\n)").starts_with("200 "), at == 0) << put(R"(Zg==\n)");
    EXPECT_THAT(
        answer(clients_[at], "POST /v3/kv/range", "Connection: close\r\n", R"({"key":"Zm9vYmFy"})"),
        HasSubstr(R"("count":"1")"));
  }
  EXPECT_THAT(as_client("kv/put", R"({"key":"Zm\n9*"})"),
              HasSubstr("illegal base64 data at input byte 4"));
}

TEST(OperatorFlags, FlagsOfOtherReleasesAreAcceptedIfNoReleaseIsNamed) {
  const auto run = [](const std::string& arguments) {
    return shell(std::string("'") + ORRERY_PROGRAM + "' etcd " + arguments + " --version");
  };
  const std::string old = "--enable-v2 --proxy off --debug --experimental-max-learners=2";

  EXPECT_EQ(run(old).status, 0) << run(old).output;
  const Output strict = run("--as v3.6.4 " + old);
  EXPECT_EQ(strict.status, 2);
  EXPECT_THAT(strict.output, HasSubstr("flag provided but not defined: -enable-v2"));

  const testing::TempDirectory folder;
  const Etcd etcd(folder.path(), testing::kAnyPort + old);
  EXPECT_TRUE(etcd.says(kReady)) << etcd.output();
  EXPECT_THAT(etcd.output(), HasSubstr(R"("flag":"--enable-v2","etcd-version":"3.6.)"));
}

// The log is not there yet, so the terminal has the reason.
TEST(OperatorFlags, AnInvalidLogConfigurationIsReportedOnTheTerminal) {
  const testing::TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/log";
  const auto run = [&](const std::string& arguments) {
    return shell("cd '" + folder.path() + "' && '" + ORRERY_PROGRAM + "' etcd " +
                 testing::kAnyPort + arguments);
  };

  const Output plain = run("--as v3.4.23 --log-outputs " + file);
  EXPECT_EQ(plain.status, 1);
  EXPECT_THAT(plain.output, HasSubstr("unknown log-output \"" + file + "\""));
  const Output away = run("--log-outputs " + file + "/there");
  EXPECT_EQ(away.status, 1);
  EXPECT_THAT(away.output, HasSubstr("no such file or directory"));
  const Output rotated =
      run("--enable-log-rotation --log-rotation-config-json rotation.json --log-outputs " + file);
  EXPECT_EQ(rotated.status, 1);
  EXPECT_THAT(rotated.output, HasSubstr("improperly formatted log rotation config: invalid "
                                        "character 'r' looking for beginning of value"));
}

}  // namespace
}  // namespace orrery::net
