// Tests that /metrics has etcd's names and types, using Prometheus's own tools.
#include <map>
#include <set>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/stock/stock.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using testing::etcdctl;
using testing::Output;
using testing::Serving;
using testing::shell;
using testing::TempDirectory;

const std::string kPrometheus = std::string(ORRERY_STOCK_FOLDER) + "/prometheus";

Output page_of(const std::string& endpoint, const std::string& path) {
  return shell("python3 -c 'import urllib.request as u; print(u.urlopen(\"http://" + endpoint +
               path + "\", timeout=10).read().decode(), end=\"\")'");
}

// "# TYPE name counter": the type by name.
std::map<std::string, std::string> types_of(const std::string& page) {
  std::map<std::string, std::string> out;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream tokens(line);
    std::string hash;
    std::string kind;
    std::string name;
    std::string type;
    tokens >> hash >> kind >> name >> type;
    if (hash == "#" && kind == "TYPE") out[name] = type;
  }
  return out;
}

void call_some(const std::string& endpoints) {
  const std::string ctl = "ETCDCTL_API=3 '" + etcdctl() + "' --endpoints " + endpoints + " ";
  EXPECT_EQ(shell(ctl + "put a 1").status, 0);
  EXPECT_EQ(shell(ctl + "get a").status, 0);
  EXPECT_NE(shell(ctl + "get a --rev=99").status, 0);
}

class Metrics : public testing::WithEtcdctl {};

TEST_F(Metrics, EachMetricHasEtcdsNameAndType) {
  if (const std::string why = upstream::unavailable(); !why.empty()) GTEST_SKIP() << why;
  const upstream::TempDirectory folder("metrics");
  upstream::Options options;
  options.data_dir = folder / "etcd";
  const upstream::Upstream upstream(options);
  ASSERT_TRUE(upstream.healthy()) << upstream.log();
  const Serving serving("--as v3.4.23 --listen-client-port 0");
  call_some(text("127.0.0.1:{}", upstream.client_port()));
  call_some(serving.endpoints());

  const auto theirs =
      types_of(page_of(text("127.0.0.1:{}", upstream.client_port()), "/metrics").output);
  const auto ours = types_of(page_of(serving.endpoints(), "/metrics").output);

  ASSERT_GT(theirs.size(), 50U);
  ASSERT_GT(ours.size(), 20U);
  for (const auto& [name, type] : ours) {
    if (name.starts_with("orrery_")) continue;
    ASSERT_TRUE(theirs.contains(name)) << name;
    EXPECT_EQ(type, theirs.at(name)) << name;
  }
}

TEST_F(Metrics, CallsAreCountedByTheirCode) {
  const Serving serving("--as v3.4.23 --listen-client-port 0");
  call_some(serving.endpoints());

  const std::string page = page_of(serving.endpoints(), "/metrics").output;
  EXPECT_NE(page.find("\nprocess_resident_memory_bytes "), std::string::npos) << page;

  const std::string kv = R"(grpc_service="etcdserverpb.KV",grpc_type="unary"})";
  for (const std::string& line :
       {R"(grpc_server_started_total{grpc_method="Range",)" + kv + " 2",
        R"(grpc_server_handled_total{grpc_code="OK",grpc_method="Put",)" + kv + " 1",
        R"(grpc_server_handled_total{grpc_code="OutOfRange",grpc_method="Range",)" + kv + " 1",
        std::string("etcd_server_leader_changes_seen_total 1")}) {
    EXPECT_NE(page.find(line), std::string::npos) << line << " in\n" << page;
  }
}

TEST_F(Metrics, PutsAndDeletesAreCountedByTheMembersThatApplyThem) {
  const Serving serving("--as v3.4.23 --members 3 --listen-client-port 0,0,0");
  const std::string all = serving.endpoints();
  const std::string first = all.substr(0, all.find(','));
  const std::string last = all.substr(all.rfind(',') + 1);
  for (const char* command : {"put a 1", "put b 1", "put c 1", "del a", "del x y", "del nothing"}) {
    EXPECT_EQ(ctl(first, command).status, 0) << command;
  }
  EXPECT_EQ(ctl(last, "get b --print-value-only").output, "1\n");

  const std::string page = page_of(last, "/metrics").output;

  for (const char* line : {"\netcd_mvcc_put_total 3\n", "\netcd_mvcc_delete_total 3\n",
                           "\netcd_debugging_mvcc_keys_total 2\n"}) {
    EXPECT_NE(page.find(line), std::string::npos) << line << " in\n" << page;
  }
}

// Dashboards look for every name that etcd has, and alerts must not take a guess for a measurement.
TEST_F(Metrics, MeasuredMetricsHaveValuesAndTheOthersAreNaN) {
  const Serving serving("--as v3.6.4 --listen-client-port 0");
  const std::string at = serving.endpoints();
  EXPECT_EQ(ctl(at, "lease grant 60").status, 0);
  EXPECT_EQ(shell("printf '\\nput key value\\nget key\\n\\n\\n' | ETCDCTL_API=3 '" + etcdctl() +
                  "' --endpoints " + at + " txn")
                .status,
            0);

  const std::string page = page_of(at, "/metrics").output;

  for (const char* line :
       {"\netcd_debugging_lease_granted_total 1\n", "\netcd_debugging_lease_revoked_total 0\n",
        "\netcd_mvcc_txn_total 1\n", "\netcd_mvcc_range_total 1\n",
        "\netcd_debugging_mvcc_total_put_size_in_bytes 8\n", "\netcd_server_slow_apply_total NaN\n",
        "\netcd_server_apply_duration_seconds_count 0\n", "\ngo_goroutines NaN\n"}) {
    EXPECT_NE(page.find(line), std::string::npos) << line << " in\n" << page;
  }
}

class Prometheus : public Metrics {
 protected:
  void SetUp() override {
    Metrics::SetUp();
    if (IsSkipped()) return;
    const Output fetched = shell(std::string("'") + ORRERY_SOURCE_DIR +
                                 "/tests/stock/fetch-prometheus' '" + kPrometheus + "'");
    if (fetched.status != 0) GTEST_SKIP() << "no prometheus: " << fetched.output;
  }
};

// Its exit status: 1 = it cannot be read, 3 = names that it finds ugly; etcd has such names.
TEST_F(Prometheus, PromtoolAcceptsThePageAndOrrerysOwnNames) {
  const Serving serving("--listen-client-port 0");
  call_some(serving.endpoints());
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/page";
  EXPECT_EQ(
      shell("python3 -c 'import urllib.request as u; open(\"" + file +
            "\", \"wb\").write(u.urlopen(\"http://" + serving.endpoints() + "/metrics\").read())'")
          .status,
      0);

  const Output checked =
      shell("'" + kPrometheus + "/usr/bin/promtool' check metrics < '" + file + "'");

  EXPECT_TRUE(checked.status == 0 || checked.status == 3) << checked.output;
  EXPECT_EQ(checked.output.find("error while linting"), std::string::npos) << checked.output;
  EXPECT_EQ(checked.output.find("orrery_"), std::string::npos) << checked.output;
}

TEST_F(Prometheus, ARealPrometheusScrapesEveryMember) {
  const Serving serving("--members 3 --listen-client-port 0,0,0");
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  std::string targets = serving.endpoints();
  for (std::size_t at = 0; (at = targets.find(',', at)) != std::string::npos; at += 3) {
    targets.replace(at, 1, "','");
  }
  const std::string config = folder.path() + "/prometheus.yml";
  EXPECT_EQ(shell("printf 'scrape_configs:\n- job_name: orrery\n  scrape_interval: 1s\n"
                  "  static_configs:\n  - targets: [%s]\n' \"'" +
                  targets + "'\" > '" + config + "'")
                .status,
            0);

  // Asked until it has scraped all three, for at most half a minute; then it is ended.
  const Output result = shell(
      "cd '" + folder.path() + "'; '" + kPrometheus +
      "/usr/bin/prometheus' --config.file=prometheus.yml --storage.tsdb.path=data "
      "--web.listen-address=127.0.0.1:" +
      std::to_string(20'000 + ::getpid() % 10'000) +
      " >log 2>&1 & pid=$!; for i in $(seq 60); do sleep 0.5; python3 -c \""
      "import urllib.request as u, json\n"
      "r = json.load(u.urlopen('http://127.0.0.1:" +
      std::to_string(20'000 + ::getpid() % 10'000) +
      "/api/v1/query?query=up'))['data']['result']\n"
      "assert len(r) == 3\n"
      "print('up:', ' '.join(sorted(x['value'][1] for x in r)))\" 2>/dev/null && break; done; "
      "kill $pid; wait $pid; grep -i 'parse' log; true");

  EXPECT_NE(result.output.find("up: 1 1 1"), std::string::npos) << result.output;
}

}  // namespace
}  // namespace orrery::net
