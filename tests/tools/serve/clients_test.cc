// Runs unmodified third-party clients against `orrery etcd`.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/serve/peer/certificates.h"
#include "tests/tools/serve/programs.h"

namespace orrery::net {
namespace {

using testing::Output;
using testing::Serving;
using testing::shell;
using testing::TempDirectory;

const std::string kHere = std::string(ORRERY_SOURCE_DIR) + "/tests/tools/serve/";

class NodeEtcd3Client : public ::testing::Test {
 protected:
  void SetUp() override {
    const Output fetched = shell("'" + kHere + "npm/fetch' '" + ORRERY_NPM_FOLDER + "'");
    if (fetched.status != 0) GTEST_SKIP() << fetched.output;
    std::filesystem::create_directories(folder_.path());
  }

  Output play(const std::string& scenario) const {
    return shell(std::string("NODE_PATH='") + ORRERY_NPM_FOLDER +
                 "/node_modules' timeout 120 node '" + kHere + "npm/etcd3.js' '" + ORRERY_PROGRAM +
                 "' '" + folder_.path() + "' " + scenario);
  }

  TempDirectory folder_;
};

TEST_F(NodeEtcd3Client, PutsGetsAndMakesTransactions) {
  const Output result = play("kv");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(NodeEtcd3Client, AWatcherReceivesEveryEventOnceAcrossThreeServerKills) {
  const Output result = play("watch");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(NodeEtcd3Client, LeasesAreKeptAliveExpireAndAreRevoked) {
  const Output result = play("lease");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(NodeEtcd3Client, LocksAreMutuallyExclusive) {
  const Output result = play("lock");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(NodeEtcd3Client, ElectionsAreWonObservedAndResigned) {
  const Output result = play("election");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(NodeEtcd3Client, UsersLogIn) {
  const Output result = play("auth");
  EXPECT_EQ(result.status, 0) << result.output;
}

// A package of Debian's, and a script of its users' doings, which says nothing when all holds.
struct PythonClient {
  const char* module;
  const char* script;
};

class PythonEtcd3Client : public ::testing::TestWithParam<PythonClient> {};

TEST_P(PythonEtcd3Client, KvTxnWatchLeaseAndLockCallsReturnTheExpectedResults) {
  const std::string module = GetParam().module;
  if (shell("/usr/bin/python3 -c 'import " + module + "'").status != 0) {
    GTEST_SKIP() << "python3-" << module << " is not installed";
  }
  const Serving serving("--as v3.4.23 --listen-client-port 0");

  const Output result = shell("timeout 60 /usr/bin/python3 '" + kHere + GetParam().script + "' " +
                              serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
}

INSTANTIATE_TEST_SUITE_P(Clients, PythonEtcd3Client,
                         ::testing::Values(PythonClient{"etcd3", "with_etcd3.py"},
                                           PythonClient{"etcd3gw", "with_etcd3gw.py"}),
                         [](const auto& client) { return std::string(client.param.module); });

// Their main job over TLS and with users, as the people who run an etcd in earnest have it.
class ClientsOverTls : public ::testing::Test {
 protected:
  void SetUp() override {
    if (shell("openssl version").status != 0) GTEST_SKIP() << "no openssl program";
    std::filesystem::create_directories(folder_.path());
    testing::make_certificates(folder_.path());
  }

  // `command` gets the endpoint and the CA's certificate.
  Output play(const std::string& command) const {
    const std::string at = "'" + folder_.path() + "/";
    const Serving serving("--listen-client-port 0 --cert-file " + at + "server.crt' --key-file " +
                          at + "server.key'");
    return shell("timeout 120 " + command + " " + serving.endpoints() + " " + at + "ca.crt'");
  }

  TempDirectory folder_;
};

TEST_F(ClientsOverTls, PythonsEtcd3LogsInOverTlsAndIsLimitedToItsRolesKeys) {
  if (shell("/usr/bin/python3 -c 'import etcd3'").status != 0) {
    GTEST_SKIP() << "python3-etcd3 is not installed";
  }
  const Output result = play("/usr/bin/python3 '" + kHere + "secure/with_etcd3.py'");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(ClientsOverTls, NodesEtcd3LogsInOverTlsAndIsLimitedToItsRolesKeys) {
  const Output fetched = shell("'" + kHere + "npm/fetch' '" + ORRERY_NPM_FOLDER + "'");
  if (fetched.status != 0) GTEST_SKIP() << fetched.output;
  const Output result = play(std::string("env NODE_PATH='") + ORRERY_NPM_FOLDER +
                             "/node_modules' node '" + kHere + "secure/with_etcd3.js'");
  EXPECT_EQ(result.status, 0) << result.output;
}

TEST_F(ClientsOverTls, JavasJetcdLogsInOverTlsAndIsLimitedToItsRolesKeys) {
  const Output fetched = shell("'" + kHere + "secure/fetch-jetcd' '" + ORRERY_JAVA_FOLDER + "'");
  if (fetched.status != 0) GTEST_SKIP() << fetched.output;
  const Output result = play(std::string("java -cp '") + ORRERY_JAVA_FOLDER + "/*' '" + kHere +
                             "secure/WithJetcd.java'");
  EXPECT_EQ(result.status, 0) << result.output;
}

// Not among the packages that tests/run installs: on most machines PostgreSQL's starts a service.
TEST(Patroni, PostgresKeepsItsRowsThroughASwitchoverAndAFailover) {
  const std::string both = "test -x /usr/bin/patroni && ls /usr/lib/postgresql/*/bin/postgres";
  if (shell(both).status != 0) GTEST_SKIP() << "patroni and postgresql are not both installed";
  const Serving serving("--as v3.4.23 --members 3 --listen-client-port 0,0,0");

  const Output result =
      shell("timeout 300 /usr/bin/python3 '" + kHere + "with_patroni.py' " + serving.endpoints());

  EXPECT_EQ(result.status, 0) << result.output;
}

}  // namespace
}  // namespace orrery::net
