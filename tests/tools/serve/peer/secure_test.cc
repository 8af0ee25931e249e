// Tests TLS between member processes: which certificates are accepted, and what is logged about the others.
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/serve/peer/certificates.h"
#include "tests/tools/serve/peer/others.h"

namespace orrery::net {
namespace {

using testing::Etcd;
using testing::kReady;
using testing::Output;
using testing::shell;

class ProcessClusterOverTls : public testing::ProcessCluster {
 protected:
  void SetUp() override {
    ProcessCluster::SetUp();
    if (IsSkipped()) return;
    if (shell("openssl version").status != 0) GTEST_SKIP() << "no openssl program";
    scheme_ = "https://";
    std::filesystem::create_directories(folder_.path());
    testing::make_certificates(folder_.path());
  }

  // Uses the named certificate, and requires one from each peer.
  static std::string shown(const std::string& name) {
    return " --peer-cert-file " + name + ".crt --peer-key-file " + name +
           ".key --peer-trusted-ca-file ca.crt --peer-client-cert-auth ";
  }

  void start_with(std::size_t at, const std::string& more) {
    running_.at(at) = std::make_unique<Etcd>(folder_.path(), flags(at, 3) + more);
  }

  std::string output(std::size_t at) const { return running_.at(at)->output(); }
};

TEST_F(ProcessClusterOverTls, MembersWithCertificatesFromOneCaFormAClusterAndRejectOtherCallers) {
  for (std::size_t at = 0; at < 3; ++at) start_with(at, shown("server"));

  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady)) << output(at);
  EXPECT_EQ(ctl_with_retry(0, "put a 1"), "OK\n");
  EXPECT_EQ(ctl_with_retry(2, "get a"), "a\n1\n");
  // The peer port refuses other clients and plaintext.
  const std::string get = "curl -s --max-time 2 --cacert ca.crt ";
  const std::string place = "cd '" + folder_.path() + "' && ";
  EXPECT_NE(shell(place + get + "https://" + peers_[0] + "/version").status, 0);
  EXPECT_NE(shell(place + get + "http://" + peers_[0] + "/version").status, 0);
  EXPECT_EQ(
      shell(place + get + "--cert bob.crt --key bob.key https://" + peers_[0] + "/version").status,
      0);
}

// What one of them lacks comes as a snapshot: many records of TLS, in one request.
TEST_F(ProcessClusterOverTls, ALaggingMemberCatchesUpFromALargeSnapshotOverTls) {
  const std::string more = shown("server") + " --snapshot-count 10 --snapshot-catchup-entries 5";
  for (std::size_t at = 0; at < 3; ++at) start_with(at, more);
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady)) << output(at);
  (void)running_[2]->end(SIGKILL);
  const std::string large = folder_.path() + "/large";
  ASSERT_EQ(shell("head -c 900000 /dev/zero | tr '\\0' x > '" + large + "'").status, 0);
  for (int i = 0; i < 20; ++i) {
    EXPECT_EQ(ctl_with_retry(0, "put k" + std::to_string(i) + " < '" + large + "'"), "OK\n");
  }

  start_with(2, more);

  ASSERT_TRUE(running_[2]->says(kReady)) << output(2);
  // etcdctl may first warn that it retried.
  const std::string printed = "\n" + ctl_with_retry(2, "get k19 --print-value-only");
  EXPECT_TRUE(printed.ends_with("\n" + std::string(900'000, 'x') + "\n")) << printed.substr(0, 500);
  const auto same = hashes("21");
  EXPECT_EQ(same, std::vector<std::string>(3, same.front()));
}

TEST_F(ProcessClusterOverTls, APeerWithADisallowedNameIsRejectedWithTheReason) {
  start_with(0, shown("server") + "--peer-cert-allowed-cn server,root");
  start_with(1, shown("root") + "--peer-cert-allowed-cn server,root");
  start_with(2, shown("bob"));

  EXPECT_TRUE(running_[0]->says(kReady)) << output(0);
  EXPECT_TRUE(running_[1]->says(kReady)) << output(1);
  EXPECT_TRUE(running_[2]->says("remote error: tls: bad certificate")) << output(2);
  EXPECT_TRUE(running_[0]->says("rejected connection on peer endpoint")) << output(0);
  EXPECT_EQ(output(2).find(kReady), std::string::npos);
}

// The certificates are for 127.0.0.1 and localhost; bob's is for another address.
TEST_F(ProcessClusterOverTls, ACertificateForAnotherAddressIsAcceptedOnlyWithoutSanVerification) {
  const Output made = shell(
      "cd '" + folder_.path() +
      "' && printf 'subjectAltName=IP:192.0.2.1' > elsewhere && openssl x509 -req -in bob.csr "
      "-CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -extfile elsewhere -out bob.crt");
  ASSERT_EQ(made.status, 0) << made.output;
  const std::string calls = " --peer-client-cert-file bob.crt --peer-client-key-file bob.key ";
  start_with(0, shown("server") + "--peer-skip-client-san-verification");
  start_with(1, shown("server") + "--peer-skip-client-san-verification");
  start_with(2, shown("server") + calls);
  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady)) << output(at);

  (void)running_[0]->end(SIGKILL);
  start_with(0, shown("server"));

  EXPECT_TRUE(running_[0]->says(R"(\"127.0.0.1\" does not match any name)")) << output(0);
}

TEST_F(ProcessClusterOverTls, MembersWithPeerAutoTlsFormAClusterAndCommitAWrite) {
  for (std::size_t at = 0; at < 3; ++at) start_with(at, " --peer-auto-tls");

  for (std::size_t at = 0; at < 3; ++at) ASSERT_TRUE(running_.at(at)->says(kReady)) << output(at);
  EXPECT_EQ(ctl_with_retry(1, "put a 1"), "OK\n");
}

TEST_F(ProcessClusterOverTls, AnOrreryMemberJoinsTwoUpstreamMembers) {
  const std::string upstream = std::string("'") + ORRERY_STOCK_FOLDER + "/usr/bin/etcd'";
  for (std::size_t at = 0; at < 2; ++at) {
    running_.at(at) =
        std::make_unique<Etcd>(folder_.path(), flags(at, 3) + shown("server"), "", upstream);
  }
  start_with(2, shown("root") + "--as v3.4.23");

  ASSERT_TRUE(running_[2]->says(kReady)) << output(2);
  EXPECT_EQ(ctl_with_retry(2, "put ours 1"), "OK\n");
  EXPECT_EQ(ctl_with_retry(0, "put theirs 2"), "OK\n");
  EXPECT_EQ(ctl_with_retry(2, "get theirs"), "theirs\n2\n");
  const auto same = hashes("3");
  EXPECT_EQ(same, std::vector<std::string>(3, same.front()));
}

}  // namespace
}  // namespace orrery::net
