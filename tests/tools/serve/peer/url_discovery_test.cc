// Tests bootstrapping a cluster through a discovery URL, which discovery_service.py serves.
#include <filesystem>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "source_dir.h"
#include "tests/tools/serve/peer/others.h"
#include "tests/tools/serve/reserved_port.h"

namespace orrery::net {
namespace {

using testing::Etcd;
using testing::kReady;
using testing::shell;

class UrlDiscovery : public testing::ProcessCluster {
 protected:
  static constexpr std::size_t kService = 3;

  void start_service(const std::string& size) {
    const std::string port = clients_[kService].substr(clients_[kService].rfind(':') + 1);
    service_ = std::make_unique<Etcd>(folder_.path(), port + " '" + size + "'", "",
                                      std::string("python3 -B '") + ORRERY_SOURCE_DIR +
                                          "/tests/tools/serve/peer/discovery_service.py'");
    ASSERT_TRUE(service_->says("serves")) << service_->output();
  }

  std::string url(const std::string& folder) const {
    return "http://" + clients_[kService] + "/" + folder;
  }

  void find_others(std::size_t at, const std::string& where, const std::string& more = "") {
    const std::string name = kNames.at(at);
    running_.at(at) = std::make_unique<Etcd>(
        folder_.path(), "--name " + name + " --data-dir " + name + " --discovery " + where +
                            " --initial-advertise-peer-urls http://" + peers_[at] +
                            " --listen-peer-urls http://" + peers_[at] +
                            " --listen-client-urls http://" + clients_[at] +
                            " --advertise-client-urls http://" + clients_[at] + " " + more);
  }

  // A member that cannot find the others exits with status 1 and this message.
  void expect_end(std::size_t at, const std::string& expected) {
    ASSERT_TRUE(running_.at(at)->says(expected)) << running_.at(at)->output();
    EXPECT_EQ(running_.at(at)->end(0) >> 8, 1);
  }

  std::unique_ptr<Etcd> service_;
};

TEST_F(UrlDiscovery, MembersFindEachOtherAndASurplusMemberIsRefused) {
  start_service("2");
  const std::string there = url("moved");  // and from there on
  find_others(0, there, "--as v3.5.21");
  EXPECT_TRUE(running_[0]->says("found peers from discovery server; waiting for more"))
      << running_[0]->output();
  find_others(1, there, "--as v3.5.21");

  for (std::size_t at = 0; at < 2; ++at) {
    ASSERT_TRUE(running_.at(at)->says(kReady)) << running_.at(at)->output();
  }
  EXPECT_EQ(ctl_with_retry(0, "put a 1"), "OK\n");
  EXPECT_EQ(ctl_with_retry(1, "get a"), "a\n1\n");
  find_others(2, there, "--as v3.5.21");
  expect_end(2, "failed to join discovery cluster (discovery: cluster is full)");

  // A member that has lost its files is still registered, and one that has them needs no discovery.
  (void)running_[1]->end(SIGKILL);
  std::filesystem::rename(folder_.path() + "/b", folder_.path() + "/kept");
  find_others(1, there, "--as v3.4.23");
  expect_end(1, "has previously registered with discovery service token (" + there + ")");
  std::filesystem::remove_all(folder_.path() + "/b");
  std::filesystem::rename(folder_.path() + "/kept", folder_.path() + "/b");
  (void)service_->end(SIGKILL);
  find_others(1, there, "--as v3.5.21");
  EXPECT_TRUE(running_[1]->says(kReady)) << running_[1]->output();
}

// These tests do not use etcdctl to query the cluster.
class UrlDiscoveryAlone : public UrlDiscovery {
 protected:
  void SetUp() override {}
};

TEST_F(UrlDiscoveryAlone, AnUnreachableDiscoveryServiceIsReachedThroughAnHttpDiscoveryProxy) {
  start_service("1");
  const std::string there = "http://" + testing::reserve_address() + "/new";

  find_others(0, there, "--discovery-proxy " + clients_[kService]);
  find_others(1, there, "--discovery-proxy https://" + clients_[kService]);

  ASSERT_TRUE(running_[0]->says(kReady)) << running_[0]->output();
  expect_end(1, "the proxy URL must use http");
}

TEST_F(UrlDiscoveryAlone, AnInvalidServiceOrInvalidDiscoveryFlagsFailTheStart) {
  start_service("");
  struct Case {
    std::string flags;
    std::string where;
    const char* expected;
  };
  for (const Case& one :
       {Case{"--as v3.5.21", url("new"), "(100: Key not found (/new/_config/size) ["},
        Case{"--as v3.6.4", url("broken"), "(discovery: bad discovery endpoint)"},
        Case{"--as v3.6.4", "ftp://" + clients_[kService], "is not a URL such as"},
        Case{"--as v3.6.4 --initial-cluster a=http://" + peers_[0], url("new"),
             "multiple discovery or bootstrap flags are set. Choose one of"},
        Case{"--as v3.5.21 --initial-cluster-state existing", url("new"),
             "discovery URL should not be set when joining existing initial cluster"}}) {
    SCOPED_TRACE(one.expected);
    find_others(0, one.where, one.flags);
    expect_end(0, one.expected);
  }
  const auto gone =
      shell(std::string("'") + ORRERY_PROGRAM + "' etcd --as v3.7.0 --discovery " + url("new"));
  EXPECT_EQ(gone.status, 2);
  EXPECT_NE(gone.output.find("flag provided but not defined: -discovery"), std::string::npos);
}

}  // namespace
}  // namespace orrery::net
