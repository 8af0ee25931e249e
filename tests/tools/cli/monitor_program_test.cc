// Tests the monitor's table when a member is down, and its Prometheus page.
#include <string>

#include <gtest/gtest.h>

#include "tests/tools/cli/program.h"
#include "tests/tools/serve/etcd_process.h"
#include "tests/tools/serve/programs.h"

namespace orrery {
namespace {

TEST(MonitorProgram, AnUnreachableMemberStillGetsItsTableRow) {
  const net::testing::Serving up("--listen-client-port 0");
  net::testing::Serving down("--listen-client-port 0");
  const std::string gone = down.endpoints();
  ASSERT_FALSE(gone.empty());
  down.end();

  const ProcessResult result = orrery("monitor --once --endpoints " + up.endpoints() + "," + gone);

  EXPECT_EQ(result.status, 3) << result.err;
  EXPECT_NE(result.err.find("None of the 2 members could be compared."), std::string::npos)
      << result.err;
  const std::size_t row = result.out.find(gone);
  ASSERT_NE(row, std::string::npos) << result.out;
  EXPECT_NE(result.out.find("no connection", row), std::string::npos) << result.out;
  const std::size_t width = result.out.find('\n');
  for (std::size_t at = 0; at < result.out.size(); at = result.out.find('\n', at) + 1) {
    EXPECT_EQ(result.out.find('\n', at) - at, width) << result.out;
  }
  EXPECT_LT(width, 140U) << result.out;
  const std::size_t alert = result.err.find("alert: " + gone + ": ");
  ASSERT_NE(alert, std::string::npos) << result.err;
  EXPECT_NE(result.err.find("onnect", alert + gone.size() + 9), std::string::npos) << result.err;
}

TEST(MonitorProgram, ServesItsLatestResultsBetweenPolls) {
  const net::testing::Serving up("--listen-client-port 0");
  const net::testing::TempDirectory folder;
  const std::string flags = "--every 1 --endpoints " + up.endpoints() + " --metrics-port ";
  const net::testing::Etcd monitor(folder.path(), flags + "0", "", "'" ORRERY_PROGRAM "' monitor");
  ASSERT_TRUE(monitor.says("/metrics\n")) << monitor.output();
  const std::string output = monitor.output();
  const std::size_t begin = output.find("http://") + 7;
  const std::string address = output.substr(begin, output.find("/metrics") - begin);

  const std::string page = net::testing::answer(address, "GET /metrics", "Connection: close\r\n");
  const ProcessResult second = orrery("monitor " + flags + address.substr(address.find(':') + 1));

  EXPECT_NE(page.find("\norrery_monitor_up{endpoint=\"" + up.endpoints() + "\"} 1\n"),
            std::string::npos)
      << page;
  EXPECT_EQ(second.status, 2);
  EXPECT_NE(second.err.find("bind: address already in use"), std::string::npos) << second.err;
}

TEST(MonitorProgram, EndpointsOfTwoClustersNeverAgree) {
  const net::testing::Serving one("--listen-client-port 0");
  const net::testing::Serving other("--members 2 --listen-client-port 0,0");

  const ProcessResult result =
      orrery("monitor --once --endpoints " + one.endpoints() + "," + other.endpoints());

  EXPECT_EQ(result.status, 1) << result.err;
  EXPECT_NE(result.err.find("They are not members of one cluster."), std::string::npos)
      << result.err;
}

TEST(MonitorProgram, AVerdictNeedsDistinctMembersAndNamesThoseLeftOut) {
  const net::testing::Serving three("--members 3 --listen-client-port 0,0,0");
  const std::string all = three.endpoints();
  const std::string first = all.substr(0, all.find(','));
  const auto expect = [](const std::string& endpoints, int status, const char* expected) {
    const ProcessResult result = orrery("monitor --once --endpoints " + endpoints);
    EXPECT_EQ(result.status, status) << result.err;
    EXPECT_NE(result.err.find(expected), std::string::npos) << result.err;
  };

  expect(all, 0, "They agree.\n");
  expect(all.substr(0, all.rfind(',')), 0, "no endpoint was given for them: n3.");
  expect(first + "," + first, 3, "are both member");
  expect(first, 0, "nothing to compare.\nNot checked, because no endpoint was given for them");
}

TEST(MonitorProgram, AClusterWithoutAQuorumDoesNotPass) {
  const net::testing::Serving one("--listen-client-port 0");
  // The simulated second voter never starts.
  const auto added =
      net::testing::shell("curl -sf " + one.endpoints() +
                          R"(/v3/cluster/member/add -d '{"peerURLs":["http://127.0.0.1:22380"]}')");
  if (added.status == 127) GTEST_SKIP() << "needs curl";
  ASSERT_EQ(added.status, 0) << added.output;

  const ProcessResult result = orrery("monitor --once --endpoints " + one.endpoints());

  EXPECT_EQ(result.status, 3) << result.err;
  EXPECT_NE(result.err.find("cannot serve"), std::string::npos) << result.err;
}

}  // namespace
}  // namespace orrery
