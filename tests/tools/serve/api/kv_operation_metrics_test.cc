// Tests how applied operations are counted and shown in /metrics.
#include "serve/api/kv_operation_metrics.h"

#include <string>

#include <gmock/gmock.h>

#include "base/text.h"
#include "serve/api/version_metrics_pages.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/tools/serve/callers.h"

namespace orrery::net {
namespace {

// A member that is watched while it serves.
class CountedMember {
 public:
  CountedMember() {
    callers_.live().watch_steps([this](const sim::World& world) { count_.see(world); });
  }

  void ask(rpc::Request request) {
    const CallId call_id = callers_.ask(std::move(request));
    ASSERT_NE(callers_.answer_to(call_id), nullptr);
    EXPECT_FALSE(callers_.answer_to(call_id)->error);
  }

  Operations operations() const { return count_.of(1); }

 private:
  testing::Callers callers_;
  OperationCount count_;
};

rpc::PutRequest put_with_lease(std::string_view key, LeaseId lease = {}) {
  rpc::PutRequest out;
  out.key = Blob(key);
  out.lease = lease;
  return out;
}

// from: etcd server/storage/mvcc/metrics_txn.go (End)
TEST(OperationCount, ATxnIsCountedAsATxnOnlyIfItHasSeveralOperations) {
  CountedMember member;
  rpc::TxnRequest txn;
  txn.success = {rpc::RequestOp{put_with_lease("a")}};

  member.ask(txn);
  EXPECT_EQ(member.operations().txns, 0U);

  txn.success.push_back(rpc::RequestOp{put_with_lease("b")});
  member.ask(txn);
  EXPECT_EQ(member.operations().txns, 1U);
  EXPECT_EQ(member.operations().puts, 3U);
}

TEST(OperationCount, ARevokedLeaseDeletesEachOfItsKeysInOneTransaction) {
  CountedMember member;
  member.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = 600, .id = LeaseId(7)}));
  member.ask(put_with_lease("a", LeaseId(7)));
  member.ask(put_with_lease("b", LeaseId(7)));

  member.ask(rpc::LeaseRequest(rpc::LeaseRevokeRequest{LeaseId(7)}));

  EXPECT_EQ(member.operations().deletes, 2U);
  EXPECT_EQ(member.operations().txns, 1U);
  EXPECT_EQ(member.operations().leases_revoked, 1U);
}

TEST(MetricsPage, ExportsMvccCountersAndInV34AlsoUnderTheirEtcdDebuggingNames) {
  using ::testing::AllOf;
  using ::testing::HasSubstr;
  using ::testing::Not;
  ServerMetrics metrics;
  metrics.operations = {.puts = 3, .deletes = 2, .txns = 1};
  const testing::Callers old(1, server::Version::V3_4);
  const testing::Callers now(1, server::Version::V3_6);

  const std::string before = metrics_page(old.world(), 1, metrics).body;
  const std::string after = metrics_page(now.world(), 1, metrics).body;

  for (const char* line : {"put_total 3", "delete_total 2", "txn_total 1"}) {
    const std::string name = text("\netcd_mvcc_{}\n", line);
    const std::string old_name = text("\netcd_debugging_mvcc_{}\n", line);
    EXPECT_THAT(before, AllOf(HasSubstr(name), HasSubstr(old_name)));
    EXPECT_THAT(after, AllOf(HasSubstr(name), Not(HasSubstr(old_name))));
  }
}

TEST(MetricsPage, AVictimIsASlowWatcherWhoseChannelIsFullOfPendingEvents) {
  script::TestConsole console;
  const auto page = [&] { return metrics_page(console.interpreter.world(), 1, {}).body; };

  console.run("cluster 1\nsettle\nwatch a\nstall w1\nexpect victims == 1");
  EXPECT_THAT(page(), ::testing::HasSubstr("_slow_watcher_total 1\n"));
  EXPECT_THAT(page(), ::testing::HasSubstr("_pending_events_total 128\n"));

  console.run("resume w1\nrun 1s");
  EXPECT_THAT(page(), ::testing::HasSubstr("_slow_watcher_total 0\n"));
  EXPECT_THAT(page(), ::testing::HasSubstr("_pending_events_total 0\n"));
}

// Returns the values that the gauge takes while the commands' effects unfold, without repetitions.
std::string values_during(const std::string& commands, const std::string& gauge, std::uint32_t no) {
  script::TestConsole console = script::elected();
  console.run(commands);
  std::string out;
  for (int step = 0; step < 2000 && out.size() < 3; ++step) {
    const std::string page = metrics_page(console.interpreter.world(), no, {}).body;
    const char value = page.at(page.find("\n" + gauge + " ") + gauge.size() + 2);
    if (!out.ends_with(value)) out += value;
    console.run("step");
  }
  return out;
}

TEST(MetricsPage, ShowsADefragmentationAndASnapshotsInstallationWhileTheyLast) {
  EXPECT_EQ(values_during("defrag --endpoints=n1 &", "etcd_disk_defrag_inflight", 1), "010");
  EXPECT_EQ(
      values_during("cluster 3 --snapshot-count=5 --snapshot-catchup-entries=1\nsettle election\n"
                    "crash n1\nrun 5s\nrepeat 20 put a 1 --endpoints=n2\nrestart n1",
                    "etcd_server_snapshot_apply_in_progress_total", 1),
      "010");
}

}  // namespace
}  // namespace orrery::net
