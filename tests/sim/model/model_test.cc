// Tests the model alone, with one test for each statement of the KV API.
#include <gtest/gtest.h>

#include "sim/model/kv_model.h"
#include "tests/cluster/mvcc/kit.h"

namespace orrery::model {
namespace {

using mvcc::compare_of;
using mvcc::delete_of;
using mvcc::from_key;
using mvcc::op;
using mvcc::put_of;
using mvcc::range_of;
using mvcc::txn_of;

ModelState after(ModelState state, const std::vector<rpc::Request>& requests) {
  for (const auto& request : requests) {
    ModelOutcome outcome = apply(std::move(state), request);
    EXPECT_TRUE(outcome.answer.has_value());
    state = std::move(outcome.state);
  }
  return state;
}

rpc::RangeResponse read(const ModelState& state, const rpc::RangeRequest& range) {
  const ModelOutcome outcome = apply(state, range);
  EXPECT_EQ(outcome.state, state) << "a read changes nothing";
  return get<rpc::RangeResponse>(outcome.answer.value());
}

TEST(Model, StartsAtRevisionOneAndEveryChangeAddsOne) {
  EXPECT_EQ(initial().revision, 1);
  EXPECT_EQ(after(initial(), {put_of("a"), put_of("a"), delete_of("a")}).revision, 4);
}

TEST(Model, ApplyingARequestIsDeterministicAndLeavesTheInputStateUnchanged) {
  const ModelState state = after(initial(), {put_of("a"), put_of("b")});
  const ModelOutcome once = apply(state, delete_of("a"));
  const ModelOutcome again = apply(state, delete_of("a"));

  EXPECT_EQ(once.state, again.state);
  EXPECT_EQ(digest_of(once.state), digest_of(again.state));
  EXPECT_EQ(once.answer, again.answer);
  EXPECT_EQ(state.keys.size(), 2U);
}

TEST(Model, RemembersEveryRevisionUntilCompacted) {
  ModelState state = after(initial(), {put_of("a", "1"), put_of("a", "2"), delete_of("a")});

  EXPECT_EQ(read(state, range_of("a", {}, 2)).kvs.at(0).value.view(), "1");
  EXPECT_EQ(read(state, range_of("a", {}, 3)).kvs.at(0).version, 2);
  EXPECT_EQ(read(state, range_of("a")).count, 0);

  state = after(state, {rpc::CompactionRequest{.revision = 3, .physical = false}});
  EXPECT_EQ(apply(state, range_of("a", {}, 2)).answer.error().code, Errc::Compacted);
  EXPECT_EQ(read(state, range_of("a", {}, 3)).count, 1);
  EXPECT_EQ(state.history.size(), 2U);
}

TEST(Model, TheHistoryRecordsTheEventsOfEachRevision) {
  const ModelState state =
      after(initial(), {put_of("a"), txn_of({op(delete_of("a")), op(put_of("b"))})});

  const auto& events = state.history.find(3)->events;

  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(mvcc::to_text(events[0]), "DELETE a@3");
  EXPECT_EQ(mvcc::to_text(events[1]), "PUT b@3");
}

TEST(Model, AFailedTransactionLeavesTheStateUnchanged) {
  const ModelState state = after(initial(), {put_of("a")});
  rpc::PutRequest leased = put_of("b");
  leased.lease = LeaseId(1);

  const ModelOutcome outcome = apply(state, txn_of({op(put_of("c")), op(leased)}));

  EXPECT_EQ(outcome.answer.error().code, Errc::LeaseNotFound);
  EXPECT_EQ(outcome.state, state);
}

TEST(Model, ComparesAreEvaluatedOnTheStateBeforeTheTransaction) {
  using rpc::CompareResult;
  const auto absent = compare_of(rpc::CompareTarget::Create, "a", CompareResult::Equal, 0);
  const rpc::TxnRequest lock = txn_of({op(put_of("a", "me"))}, {op(range_of("a"))}, {absent});

  const ModelOutcome first = apply(initial(), lock);
  const ModelOutcome second = apply(first.state, lock);

  EXPECT_TRUE(get<rpc::TxnResponse>(*first.answer).succeeded);
  EXPECT_FALSE(get<rpc::TxnResponse>(*second.answer).succeeded);
  EXPECT_EQ(second.state, first.state);
}

TEST(Model, ANestedTransactionGetsTheRestOfTheOperationLimit) {
  const auto outer_of = [](const rpc::TxnRequest& inner) {
    return txn_of({op(put_of("a")), op(inner)}, {}, {});
  };
  const rpc::TxnRequest one = txn_of({op(put_of("b"))}, {}, {});
  const rpc::TxnRequest two = txn_of({op(put_of("b")), op(put_of("c"))}, {}, {});

  EXPECT_TRUE(apply(initial(), outer_of(one), 3).answer.has_value());
  const ModelOutcome refused = apply(initial(), outer_of(two), 3);
  ASSERT_FALSE(refused.answer.has_value());
  EXPECT_EQ(refused.answer.error().code, Errc::TooManyOps);
  EXPECT_TRUE(apply(initial(), outer_of(two), 4).answer.has_value());
}

TEST(Model, RevokingALeaseDeletesItsKeysInOneRevision) {
  ModelState state = initial();
  state.leases.put(LeaseId(7), 60);
  rpc::PutRequest leased = put_of("b");
  leased.lease = LeaseId(7);
  state = after(state, {put_of("a"), leased});
  leased.key = Blob("c");
  state = after(state, {leased});

  const ModelState revoked = revoke(state, LeaseId(7));

  EXPECT_EQ(revoked.revision, 5);
  EXPECT_EQ(revoked.keys.size(), 1U);
  EXPECT_EQ(revoked.history.find(5)->events.size(), 2U);
  EXPECT_FALSE(revoked.leases.contains(LeaseId(7)));
  EXPECT_EQ(revoke(revoked, LeaseId(8)).revision, 5) << "no key, no revision";
}

}  // namespace
}  // namespace orrery::model
