// Tests the rules that the pages of labs/projects/mvcc state and that the other files leave open. A stage's tests call
// no function of a later stage.
#include <string_view>
#include <type_traits>
#include <vector>

#include <gtest/gtest.h>

#include "mvcc/compaction_meta.h"
#include "proto/codec.h"
#include "tests/cluster/error_of.h"
#include "tests/cluster/mvcc/kit.h"

namespace orrery::mvcc {
namespace {

// The key "a" was put at the revisions 2, 3 and 4.
Fixture with_three_puts() {
  Fixture out;
  for (const char* value : {"2", "3", "4"}) out.write("a", value);
  return out;
}

// Before stage 6, nothing else moves it.
void set_compact_revision(Store& store, std::int64_t revision) {
  store.fields([&]<class Field>(std::string_view name, const Field& field) {
    if constexpr (std::is_same_v<Field, std::int64_t>) {
      if (name == "compact_revision_") const_cast<Field&>(field) = revision;  // NOLINT
    }
  });
}

void damage_record(Fixture& fixture, std::int64_t revision) {
  fixture.backend.put(backend::Bucket::Key, BucketKeyBytes({revision, 0}), Blob("\xff"));
  fixture.commit();
}

Result<Plan> plan_for(const Fixture& fixture, const rpc::Request& request) {
  return fixture.store.plan(fixture.backend, request, [](LeaseId) { return false; });
}

bool chooses_success(const Fixture& fixture, const rpc::Compare& compare) {
  return get<EnterTxn>(plan_for(fixture, txn_of({}, {}, {compare})).value().ops[0].op).succeeded;
}

// 0 leaves a marker out.
Store::Restored restored_with_markers(Fixture& fixture, std::int64_t scheduled,
                                      std::int64_t finished) {
  if (scheduled > 0) write_meta_revision(fixture.backend, kScheduledCompactRev, scheduled);
  if (finished > 0) write_meta_revision(fixture.backend, kFinishedCompactRev, finished);
  fixture.commit();
  return fixture.crash();
}

TEST(MvccStage2, AReadBelowTheCompactionRevisionFails) {
  Fixture fixture = with_three_puts();
  set_compact_revision(fixture.store, 3);

  EXPECT_EQ(error_of(fixture.store.range(fixture.backend, range_of("a", {}, 2))),
            error_of(Errc::Compacted));
  EXPECT_TRUE(fixture.store.range(fixture.backend, range_of("a", {}, 3)));
}

TEST(MvccStage2, ACountIsThatOfTheRequestedRevision) {
  rpc::RangeRequest request = range_of("a", {}, 1);
  request.count_only = true;

  EXPECT_EQ(with_three_puts().range(request).count, 0);
}

TEST(MvccStage2, ARecordThatCannotBeDecodedFailsEveryRead) {
  Fixture fixture = with_three_puts();
  damage_record(fixture, 4);

  EXPECT_EQ(error_of(fixture.store.range(fixture.backend, range_of("a"))), error_of(Errc::Corrupt));
  EXPECT_EQ(error_of(fixture.store.find(fixture.backend, View::Read, "a", 4)),
            error_of(Errc::Corrupt));
  EXPECT_FALSE(fixture.store.events_in(fixture.backend, 2, 5));
}

TEST(MvccStage2, EventsComeOnlyFromWritesThatHaveEnded) {
  Fixture fixture;
  WriteTxn txn = fixture.store.begin_write();

  EXPECT_FALSE(fixture.store.delete_key(fixture.backend, txn, Blob("absent")));
  fixture.store.put(fixture.backend, txn, Blob("a"), Blob("v"), LeaseId());

  EXPECT_TRUE(fixture.store.events_in(fixture.backend, 1, 9).value().empty());
}

TEST(MvccStage3, ARangesRevisionMustLieBetweenTheCompactionAndNow) {
  Fixture fixture = with_three_puts();
  set_compact_revision(fixture.store, 3);
  const std::string none = error_of(Result<void>());
  struct Case {
    std::int64_t revision;
    std::string alone;
    std::string in_txn;
  };
  for (const Case& row :
       {Case{-1, none, error_of(Errc::Compacted)}, Case{0, none, none},
        Case{2, error_of(Errc::Compacted), error_of(Errc::Compacted)}, Case{3, none, none},
        Case{4, none, none}, Case{5, error_of(Errc::FutureRev), error_of(Errc::FutureRev)}}) {
    const rpc::RangeRequest range = range_of("a", {}, row.revision);
    EXPECT_EQ(error_of(plan_for(fixture, range)), row.alone) << "at " << row.revision;
    EXPECT_EQ(error_of(plan_for(fixture, txn_of({op(range_of("b")), op(range)}))), row.in_txn)
        << "at " << row.revision << ", in a transaction";
  }
}

TEST(MvccStage3, AnUnsetOperationAnotherRequestAndAKeptLeaseOfNoKeyAreRefused) {
  const Fixture fixture;
  rpc::PutRequest keeps_lease = put_of("a");
  keeps_lease.ignore_lease = true;

  EXPECT_EQ(error_of(plan_for(fixture, txn_of({rpc::RequestOp()}))), error_of(Errc::KeyNotFound));
  EXPECT_EQ(error_of(plan_for(fixture, rpc::CompactionRequest())), error_of(Errc::InvalidArgument));
  EXPECT_EQ(error_of(plan_for(fixture, keeps_lease)), error_of(Errc::KeyNotFound));
}

TEST(MvccStage3, LessIsStrictAndADamagedRecordFailsEveryCompare) {
  Fixture fixture = with_three_puts();
  const auto version_is_below = [&](std::int64_t number) {
    return chooses_success(
        fixture, compare_of(rpc::CompareTarget::Version, "a", rpc::CompareResult::Less, number));
  };
  EXPECT_FALSE(version_is_below(3));
  EXPECT_TRUE(version_is_below(4));

  damage_record(fixture, 4);

  EXPECT_FALSE(version_is_below(4));
  EXPECT_FALSE(chooses_success(
      fixture, compare_of(rpc::CompareTarget::Version, "a", rpc::CompareResult::Greater, 3)));
}

TEST(MvccStage4, AStepReturnsItsRecordAndOnlyThePreviousOnesThatWereAskedFor) {
  Fixture fixture = with_three_puts();
  rpc::PutRequest put = put_of("a", "5");
  put.ignore_lease = true;
  TxnCursor cursor = fixture.store.begin(plan_for(fixture, put).value());

  EXPECT_EQ(fixture.store.step(fixture.backend, cursor).value().change.value().value, Blob("5"));
  EXPECT_FALSE(get<rpc::PutResponse>(fixture.store.finish(cursor).response).prev_kv);
  fixture.backend.end_tx();
  EXPECT_TRUE(get<rpc::DeleteRangeResponse>(fixture.apply(delete_of("a"))).prev_kvs.empty());
}

TEST(MvccStage4, APreviousRecordCanBeOneOfTheSameTransaction) {
  Fixture fixture;
  rpc::PutRequest put = put_of("a", "2");
  rpc::DeleteRangeRequest erase = delete_of("a");
  put.prev_kv = erase.prev_kv = true;

  const rpc::TxnResponse done = fixture.txn(txn_of({op(put_of("a", "1")), op(put), op(erase)}));

  EXPECT_EQ(get<rpc::PutResponse>(done.responses.at(1).response).prev_kv.value().value, Blob("1"));
  EXPECT_EQ(get<rpc::DeleteRangeResponse>(done.responses.at(2).response).prev_kvs.at(0).value,
            Blob("2"));
}

TEST(MvccStage4, AReadOnlyTransactionSeesItsOwnOlderRevision) {
  const Fixture fixture = with_three_puts();
  const auto read_at_3 = [&](const rpc::TxnRequest& request) {
    return fixture.store.read_txn(fixture.backend.records(View::Read), request, 3);
  };

  const rpc::TxnResponse done =
      read_at_3(
          txn_of({op(range_of("a"))}, {}, {compare_value("a", rpc::CompareResult::Equal, "3")}))
          .value();

  ASSERT_TRUE(done.succeeded);
  EXPECT_EQ(get<rpc::RangeResponse>(done.responses.at(0).response).kvs.at(0).value, Blob("3"));
  EXPECT_EQ(error_of(read_at_3(txn_of({op(range_of("a", {}, 4))}))), error_of(Errc::FutureRev));
}

TEST(MvccStage4, AnOperationPassesOnTheErrorOfADamagedRecord) {
  Fixture fixture = with_three_puts();
  damage_record(fixture, 4);
  rpc::PutRequest put = put_of("a");
  rpc::DeleteRangeRequest erase = delete_of("a");
  put.prev_kv = erase.prev_kv = true;
  const rpc::TxnRequest read = txn_of({op(range_of("a"))});

  for (const rpc::Request& request : std::vector<rpc::Request>{put, erase, read}) {
    EXPECT_EQ(error_of(fixture.try_apply(request)), error_of(Errc::Corrupt));
  }
  EXPECT_EQ(error_of(fixture.store.read_txn(fixture.backend.records(View::Read), read, 4)),
            error_of(Errc::Corrupt));
}

TEST(MvccStage5, EachGenerationKeepsOnlyItsLastChangeOfOneRevision) {
  KeyIndex key;
  key.put({2, 0});
  key.put({4, 0});
  ASSERT_TRUE(key.tombstone({4, 1}));
  key.put({4, 2});
  key.put({4, 3});
  std::vector<Revision> kept;

  key.survivors(4, kept);
  key.compact(4);

  EXPECT_EQ(kept, (std::vector<Revision>{{4, 1}, {4, 3}}));
  EXPECT_EQ(to_text(key), "[[4.1t][4.3]]");
}

TEST(MvccStage6, OnlyTheLastBatchWritesTheMarkerAndEachCountsItsDeletions) {
  Fixture fixture = with_three_puts();
  CompactionJob job = fixture.schedule(4);

  ASSERT_FALSE(fixture.batch(job, 1));
  EXPECT_FALSE(fixture.store.is_compaction_finished(fixture.backend));
  while (!fixture.batch(job, 1)) {
  }

  EXPECT_EQ(job.rows_deleted, 2U);
  EXPECT_EQ(fixture.store.compaction_hashes().size(), 1U);
}

TEST(MvccStage6, ACompactionAfterAnInterruptedOneStoresNoHash) {
  Fixture fixture = with_three_puts();
  fixture.schedule(3);

  const CompactionJob job = fixture.schedule(4);
  fixture.finish(job);

  EXPECT_EQ(job.prev_revision, 3);
  EXPECT_TRUE(fixture.store.compaction_hashes().empty());
}

TEST(MvccStage6, ABatchReadsTheWriteInProgress) {
  Fixture fixture = with_three_puts();
  CompactionJob job = fixture.schedule(4);
  fixture.store.compact_index(job);
  fixture.backend.put(backend::Bucket::Key, BucketKeyBytes({4, 1}), Blob());

  EXPECT_EQ(fixture.store.compact_batch(fixture.backend, job).scanned, 4U);
}

TEST(MvccStage7, TheRevisionIsAtLeastThatOfEachMarker) {
  Fixture scheduled = with_three_puts();
  Fixture finished = with_three_puts();

  EXPECT_TRUE(restored_with_markers(scheduled, 7, 0).resume);
  EXPECT_FALSE(restored_with_markers(finished, 0, 8).resume);

  EXPECT_EQ(scheduled.store.current_revision(), 7);
  EXPECT_EQ(finished.store.current_revision(), 8);
}

TEST(MvccStage7, ADamagedKeyOrValueIsNamedWithItsOwnError) {
  const auto message_for = [](const Bytes& key, BytesView value) {
    Fixture fixture;
    fixture.backend.put(backend::Bucket::Key, key, Blob(value));
    fixture.commit();
    const Result<Store::Restored> restored = fixture.store.restore(fixture.backend);
    return restored ? "no error" : restored.error().detail;
  };
  const auto expected = [](const Bytes& key, const Error& error) {
    return text("cannot read the record {} of the key bucket: {}", hex(key), error.detail);
  };
  const Bytes key(BucketKeyBytes({2, 0}).view());

  EXPECT_EQ(message_for(key + "zz", ""),
            expected(key + "zz", decode_bucket_key(key + "zz").error()));
  EXPECT_EQ(message_for(key, "\xff"),
            expected(key, mvccpb::decode<mvccpb::KeyValueView>("\xff").error()));
}

TEST(MvccStage7, AFinishedCompactionGivesNoWarning) {
  Fixture fixture = with_three_puts();

  EXPECT_EQ(restored_with_markers(fixture, 2, 2).warning, "");
}

TEST(MvccStage7, ARestoreReplacesWhatTheStoreHeldWithTheWritesThatHaveEnded) {
  Fixture ahead = with_three_puts();
  Fixture behind;
  behind.write("b");
  WriteTxn open = behind.store.begin_write();
  behind.store.put(behind.backend, open, Blob("c"), Blob("v"), LeaseId());

  ASSERT_TRUE(ahead.store.restore(behind.backend));

  EXPECT_EQ(ahead.store.current_revision(), 2);
  EXPECT_EQ(ahead.index_of("a"), "none");
}

TEST(MvccStage7, ARestoredKeyStillAssertsThatRevisionsAscend) {
  KeyIndex key;
  key.restore({2, 0}, {5, 0}, 2);

  EXPECT_THROW(key.put({4, 0}), ContractViolation);
}

}  // namespace
}  // namespace orrery::mvcc
