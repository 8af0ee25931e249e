// Tests extracting external clients' history from a run and checking it for linearizability.
#include "sim/linearizability/run_history.h"

#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "sim/linearizability/checker.h"
#include "sim/timeline.h"

namespace orrery::linearizability {
namespace {

// Connections ask one after the other, and everything that is due happens between.
class RunBuilder {
 public:
  RunBuilder() { rest(); }

  void ask(std::uint32_t client, rpc::Request request) {
    const client::ExternalClientRequest ask{
        .ticket = ++call_id_, .via = 1, .request = std::move(request), .token = {}};
    perform(sim::Submit{.client = client, .command = client::ExternalClientCommand(ask)});
    rest();
  }

  void put(std::uint32_t client, const std::string& value) {
    rpc::PutRequest put;
    put.key = Blob("k");
    put.value = Blob(value);
    ask(client, put);
  }

  void get(std::uint32_t client) {
    rpc::RangeRequest get;
    get.key = Blob("k");
    ask(client, get);
  }

  const sim::Timeline& run() const { return run_; }

 private:
  void perform(const sim::Action& action) { ASSERT_TRUE(run_.perform(action)); }

  void rest() {
    for (const Nanos end = run_.world().now() + seconds(3).value(); run_.world().now() < end;) {
      perform(*run_.world().next());
    }
  }

  sim::Timeline run_;
  client::CallId call_id_ = 0;
};

TEST(RunHistory, EachClientConnectionBecomesANamedProcessWithItsOperations) {
  RunBuilder builder;
  builder.put(101, "1");
  builder.get(102);

  const History history = history_of(builder.run());

  ASSERT_EQ(history.operations.size(), 2U);
  EXPECT_TRUE(to_text(history.operations[0]).starts_with("c101 writes 1 to key \"k\" (steps "))
      << to_text(history.operations[0]);
  EXPECT_TRUE(to_text(history.operations[1]).starts_with("c102 reads 1 from key \"k\" (steps "))
      << to_text(history.operations[1]);
  EXPECT_EQ(check_history(history).order, Order::Exists);
}

TEST(RunHistory, ANonLinearizableResponseIsFound) {
  RunBuilder builder;
  builder.put(101, "1");
  builder.put(101, "2");
  builder.get(102);
  History history = history_of(builder.run());
  ASSERT_EQ(history.operations.size(), 3U);

  history.operations[2].value = "1";

  EXPECT_EQ(check_history(history).order, Order::None);
}

TEST(RunHistory, ATransactionBecomesOneAtomicOperationOfItsComparesAndWrites) {
  RunBuilder builder;
  rpc::TxnRequest txn;
  rpc::Compare is_new;
  is_new.key = Blob("k");
  txn.compare.push_back(is_new);
  rpc::PutRequest put;
  put.key = Blob("k");
  put.value = Blob("mine");
  txn.success.push_back({.request = put});
  builder.ask(101, txn);
  builder.ask(102, txn);
  builder.get(102);

  const History history = history_of(builder.run());

  ASSERT_EQ(history.operations.size(), 2U);  // the second transaction has done nothing
  EXPECT_EQ(what_text(history.operations[0]),
            "reads nil from key \"k\", writes \"mine\" to key \"k\" at once");
  EXPECT_EQ(check_history(history).order, Order::Exists);
}

}  // namespace
}  // namespace orrery::linearizability
