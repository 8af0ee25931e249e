// Tests bootstrapping a cluster whose members discover each other through an existing etcd.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/tools/serve/peer/others.h"

namespace orrery::net {
namespace {

using testing::Etcd;
using testing::kReady;

class Discovery : public testing::ProcessCluster {
 protected:
  static constexpr std::size_t kRegistry = 3;

  // An etcd that knows how many are to come; empty = it was not told.
  void start_registry(const std::string& size, const std::string& program) {
    const std::string client = "http://" + clients_[kRegistry];
    const std::string peer = "http://" + peers_[kRegistry];
    registry_ = std::make_unique<Etcd>(
        folder_.path(),
        "--name registry --data-dir registry --listen-client-urls " + client +
            " --advertise-client-urls " + client + " --listen-peer-urls " + peer +
            " --initial-advertise-peer-urls " + peer + " --initial-cluster registry=" + peer,
        "", program);
    ASSERT_TRUE(registry_->says(kReady)) << registry_->output();
    if (!size.empty()) {
      ASSERT_TRUE(wrote(kRegistry, "/_etcd/registry/t0/_config/size", size));
    }
  }

  // Over HTTP.
  std::string post_kv(std::size_t at, const std::string& path, const std::string& body) const {
    return testing::answer(clients_[at], "POST /v3/kv/" + path, "Connection: close\r\n", body);
  }

  bool wrote(std::size_t at, const std::string& key, const std::string& value) const {
    const std::string body = text(R"({{"key":"{}","value":"{}"}})", base64(key), base64(value));
    return post_kv(at, "put", body).starts_with("200 ");
  }

  void find_others(std::size_t at, const std::string& more = "") {
    const std::string name = kNames.at(at);
    running_.at(at) = std::make_unique<Etcd>(
        folder_.path(),
        "--name " + name + " --data-dir " + name + " --discovery-token t0 --discovery-endpoints " +
            clients_[kRegistry] + " --initial-advertise-peer-urls http://" + peers_[at] +
            " --listen-peer-urls http://" + peers_[at] + " --listen-client-urls http://" +
            clients_[at] + " --advertise-client-urls http://" + clients_[at] + more);
  }

  const std::string stock_ = std::string("'") + ORRERY_STOCK_FOLDER + "/usr/bin/etcd'";
  const std::string ours_ = std::string("'") + ORRERY_PROGRAM + "' etcd";
  std::unique_ptr<Etcd> registry_;
};

// These tests need no upstream etcd programs.
class DiscoveryServedByOrrery : public Discovery {
 protected:
  void SetUp() override {}
};

TEST_F(DiscoveryServedByOrrery, TwoMembersBecomeOneCluster) {
  start_registry("2", ours_);
  for (std::size_t at = 0; at < 2; ++at) {
    find_others(at, " --heartbeat-interval 20 --election-timeout 200");
  }

  for (std::size_t at = 0; at < 2; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }
  EXPECT_TRUE(wrote(0, "a", "1"));
  const std::string found = post_kv(1, "range", text(R"({{"key":"{}"}})", base64("a")));
  EXPECT_NE(found.find(text(R"("value":"{}")", base64("1"))), std::string::npos) << found;
}

TEST_F(DiscoveryServedByOrrery, StartupFailsWhenTheDiscoverySizeKeyIsMissing) {
  start_registry("", ours_);
  find_others(0);

  ASSERT_TRUE(running_[0]->says("(discovery: size key not found)")) << running_[0]->output();
  EXPECT_EQ(running_[0]->end(0) >> 8, 1);
}

TEST_F(Discovery, MembersFindEachOtherAndASurplusMemberIsRefused) {
  start_registry("2", stock_);
  find_others(0);
  find_others(1);

  for (std::size_t at = 0; at < 2; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }
  EXPECT_EQ(ctl_with_retry(0, "put a 1"), "OK\n");
  EXPECT_EQ(ctl_with_retry(1, "get a"), "a\n1\n");
  find_others(2);
  EXPECT_TRUE(running_[2]->says("failed to join discovery cluster (discovery: cluster is full)"))
      << running_[2]->output();

  // A member that has its data directory needs no discovery.
  (void)running_[1]->end(SIGKILL);
  (void)registry_->end(SIGKILL);
  find_others(1);
  EXPECT_TRUE(running_[1]->says(kReady)) << running_[1]->output();
}

TEST_F(Discovery, AMissingSizeKeyOrConflictingBootstrapFlagsAreReportedAtStartup) {
  start_registry("", stock_);
  find_others(0);

  EXPECT_TRUE(running_[0]->says("discovery: size key not found")) << running_[0]->output();
  find_others(1, " --initial-cluster b=http://" + peers_[1]);
  EXPECT_TRUE(running_[1]->says("multiple discovery or bootstrap flags are set"))
      << running_[1]->output();
}

}  // namespace
}  // namespace orrery::net
