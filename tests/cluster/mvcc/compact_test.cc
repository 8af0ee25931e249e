// Tests what compaction keeps, what a crash between batches leaves, and etcd's compaction bugs.
#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/switches/bugs.h"
#include "base/switches/changes.h"
#include "tests/cluster/mvcc/kit.h"

namespace orrery::mvcc {
namespace {

using testing::Test;

TEST(Compaction, RemovesRecordsThatNoReadCanSee) {
  Fixture fixture;
  fixture.put("a", "1");
  fixture.put("a", "2");
  fixture.put("b", "1");
  fixture.erase("b");
  fixture.put("a", "3");

  fixture.compact(4);

  EXPECT_EQ(fixture.rows(), "3 4 5t 6");
  EXPECT_EQ(fixture.index_of("a"), "[[3, 6]]");
  EXPECT_EQ(fixture.index_of("b"), "[[4, 5t][]]");
  EXPECT_TRUE(violations(fixture.store, fixture.backend).empty());
}

TEST(Compaction, ReadsBelowTheCompactRevisionFailAsSoonAsCompactionIsScheduled) {
  Fixture fixture;
  for (int i = 0; i < 3; ++i) fixture.put("a");

  fixture.schedule(3);

  EXPECT_EQ(fixture.store.range(fixture.backend, range_of("a", {}, 2)).error().code,
            Errc::Compacted);
  EXPECT_EQ(fixture.range(range_of("a", {}, 3)).kvs.at(0).version, 2);
}

TEST(Compaction, AtOrBelowTheLastOneIsRefused) {
  Fixture fixture;
  fixture.put("a");
  fixture.put("a");
  fixture.compact(2);

  for (const std::int64_t revision : {-5, 0, 1, 2}) {
    const auto job = fixture.store.schedule_compaction(fixture.backend, revision);
    ASSERT_FALSE(job.has_value()) << revision;
    EXPECT_EQ(job.error().detail, "etcdserver: mvcc: required revision has been compacted");
  }
}

TEST(Compaction, BeyondTheCurrentRevisionIsRefused) {
  Fixture fixture;
  fixture.put("a");

  const auto job = fixture.store.schedule_compaction(fixture.backend, 3);

  ASSERT_FALSE(job.has_value());
  EXPECT_EQ(job.error().detail, "etcdserver: mvcc: required revision is a future revision");
  EXPECT_EQ(fixture.store.compact_revision(), -1);
}

TEST(Compaction, AtTheCurrentRevisionIsAllowed) {
  Fixture fixture;
  fixture.put("a", "1");
  fixture.put("a", "2");

  fixture.compact(3);

  EXPECT_EQ(fixture.rows(), "3");
  EXPECT_EQ(fixture.range(range_of("a")).kvs.at(0).value.view(), "2");
}

TEST(Compaction, TheBatchLimitCountsRowsReadNotRowsDeleted) {
  Fixture fixture;
  for (const char* key : {"a", "b", "c", "c"}) fixture.put(key);
  CompactionJob job = fixture.schedule(5);
  fixture.store.compact_index(job);

  const CompactionBatch first = fixture.store.compact_batch(fixture.backend, job, 3);
  const CompactionBatch second = fixture.store.compact_batch(fixture.backend, job, 3);

  EXPECT_EQ(first.scanned, 3U);
  EXPECT_EQ(first.deleted, 1U);
  EXPECT_FALSE(first.done);
  EXPECT_EQ(second.scanned, 1U);
  EXPECT_TRUE(second.done);
  EXPECT_EQ(fixture.rows(), "2 3 5");
}

TEST(Compaction, TheBatchLimitMayEndABatchInsideARevision) {
  Fixture fixture;
  WriteTxn txn = fixture.store.begin_write();
  for (const char* key : {"a", "b"}) fixture.store.put(fixture.backend, txn, Blob(key), {}, {});
  fixture.store.end_write(txn);
  for (const char* key : {"a", "b"}) fixture.put(key);
  CompactionJob job = fixture.schedule(4);

  fixture.batch(job, 1);
  fixture.batch(job, 9);

  EXPECT_EQ(fixture.rows(), "3 4");
}

TEST(Compaction, EndsWithAnEmptyBatchWhenTheRowCountIsAMultipleOfTheBatchLimit) {
  Fixture fixture;
  for (const char* key : {"a", "b", "c", "d"}) fixture.put(key);
  CompactionJob job = fixture.schedule(5);

  EXPECT_FALSE(fixture.batch(job, 2));
  EXPECT_FALSE(fixture.batch(job, 2));
  EXPECT_TRUE(fixture.batch(job, 2));
  EXPECT_TRUE(fixture.store.is_compaction_finished(fixture.backend));
}

// Three puts, a deletion at 5 and another put, compacted at 5.
Fixture compacted_at_deletion(Rules rules) {
  Fixture fixture(rules);
  for (int i = 0; i < 3; ++i) fixture.put("k");
  fixture.erase("k");
  fixture.put("k");
  fixture.compact(5);
  return fixture;
}

// from: etcd issue 18089
TEST(Compaction, KeepsTheTombstoneAtItsRevisionForAWatchFromThere) {
  const Fixture fixture = compacted_at_deletion({});

  EXPECT_EQ(fixture.rows(), "5t 6");
  EXPECT_EQ(fixture.watch(5), "DELETE k@5, PUT k@6");
}

TEST(Compaction, Bug18089DropsTheTombstoneAtItsRevision) {
  const Fixture fixture = compacted_at_deletion({.bugs = {Bug::CompactDropsTombstoneAtRev}});

  EXPECT_EQ(fixture.rows(), "6");
  EXPECT_EQ(fixture.watch(5), "PUT k@6");
}

TEST(Compaction, ATombstoneAtTheCompactRevisionIsRemovedByTheNextCompaction) {
  Fixture fixture;
  fixture.put("k");
  fixture.erase("k");
  fixture.put("other");

  fixture.compact(3);
  EXPECT_EQ(fixture.index_of("k"), "[[3t][]]");
  fixture.compact(4);

  EXPECT_EQ(fixture.index_of("k"), "none");
  EXPECT_EQ(fixture.rows(), "4");
}

// Five keys at 2 to 6, the first deleted at 7, compaction at 7 in batches of `limit` rows, a crash before
// the last batch is durable, restart, resumed to the end.
Fixture lost_delete(Rules rules, std::size_t limit) {
  Fixture fixture(rules);
  for (const char* key : {"k1", "k2", "k3", "k4", "k5"}) fixture.put(key);
  fixture.erase("k1");
  EXPECT_EQ(fixture.watch(7), "DELETE k1@7");
  CompactionJob job = fixture.schedule(7);
  fixture.finish(std::move(job), limit);  // the last batch does not commit
  fixture.crash_and_resume(limit);
  return fixture;
}

// from: etcd issue 19179
TEST(Compaction, ResumedAfterACrashItStillKeepsTheDeletionEvent) {
  Fixture fixture = lost_delete({}, 5);

  EXPECT_EQ(fixture.rows(), "3 4 5 6 7t");
  EXPECT_EQ(fixture.watch(7), "DELETE k1@7");
  EXPECT_EQ(fixture.store.current_revision(), 7);
  EXPECT_EQ(fixture.store.compact_revision(), 7);
}

TEST(Compaction, Bug19179LosesTheDeletion) {
  Fixture fixture = lost_delete(Rules{.bugs = {Bug::MvccRestoreIgnoresLoneTombstone}}, 5);

  EXPECT_EQ(fixture.rows(), "3 4 5 6");
  EXPECT_EQ(fixture.watch(7), "");
}

TEST(Compaction, Bug19179NeedsARecordDeletedInAnEarlierBatch) {
  EXPECT_EQ(lost_delete(Rules{.bugs = {Bug::MvccRestoreIgnoresLoneTombstone}}, 6).watch(7), "");
  EXPECT_EQ(lost_delete(Rules{.bugs = {Bug::MvccRestoreIgnoresLoneTombstone}}, 7).watch(7),
            "DELETE k1@7");
}

// from: etcd issue 17780
TEST(Compaction, ACrashMidCompactionLowersTheRevisionOnlyIfRestoreIgnoresTheScheduledCompaction) {
  for (const bool bug : {false, true}) {
    Fixture fixture(Rules{.bugs = bug ? switches::BugSet{Bug::CompactDropsTombstoneAtRev,
                                                         Bug::RestoreIgnoresScheduledCompact}
                                      : switches::BugSet{Bug::CompactDropsTombstoneAtRev}});
    for (const char* key : {"k1", "k2", "k3", "k4"}) fixture.put(key);
    fixture.erase("k4");
    CompactionJob job = fixture.schedule(6);
    EXPECT_FALSE(fixture.batch(job, 5));
    EXPECT_EQ(fixture.rows(), "2 3 4");

    const Store::Restored restored = fixture.crash();

    EXPECT_EQ(fixture.store.current_revision(), bug ? 4 : 6);
    EXPECT_EQ(restored.resume.has_value(), !bug);
    EXPECT_EQ(restored.warning.empty(), !bug);
    EXPECT_EQ(fixture.put("new"), bug ? 5 : 7);
  }
}

// a at 2, b at 3, then one transaction deletes from "\0" on and puts both again, at 4.
Fixture recreated(Rules rules) {
  Fixture fixture(rules);
  fixture.put("a");
  fixture.put("b");
  const rpc::TxnRequest txn =
      txn_of({op(delete_of(from_key(), from_key())), op(put_of("a")), op(put_of("b"))});
  EXPECT_TRUE(validate(txn).has_value());
  fixture.txn(txn);
  EXPECT_EQ(fixture.rows(), "2 3 4t 4.1t 4.2 4.3");
  EXPECT_EQ(fixture.index_of("a"), "[[2, 4t][4.2]]");
  fixture.compact(4);
  return fixture;
}

// from: etcd issue 22376
TEST(Compaction, KeepsAKeyDeletedAndRecreatedInTheCompactRevision) {
  Fixture fixture = recreated({});

  EXPECT_EQ(fixture.rows(), "4t 4.1t 4.2 4.3");
  EXPECT_EQ(keys_of(fixture.range(range_of("a", from_key()))),
            (std::vector<std::string>{"a", "b"}));
  EXPECT_TRUE(violations(fixture.store, fixture.backend).empty());
}

TEST(Compaction, Bug22376LosesEveryKey) {
  Fixture fixture = recreated(Rules{.bugs = {Bug::CompactStopsAtGenerationEndingAtRev}});
  fixture.commit();

  EXPECT_EQ(fixture.rows(), "4t 4.1t");
  EXPECT_FALSE(violations(fixture.store, fixture.backend).empty());
  const auto range = fixture.store.range(fixture.backend, range_of("a"));
  ASSERT_FALSE(range.has_value());
  EXPECT_EQ(range.error().detail, "range failed to find revision pair: 4.2");
  fixture.crash_and_resume();
  EXPECT_EQ(fixture.range(range_of("a", from_key())).count, 0);
}

TEST(Compaction, APreviewOfOneKeyHasTheStoresBugs) {
  for (const bool bug : {false, true}) {
    Fixture fixture;
    fixture.put("a");
    fixture.put("b");
    WriteTxn txn = fixture.store.begin_write();
    ASSERT_TRUE(fixture.store.delete_key(fixture.backend, txn, Blob("a")));
    fixture.store.end_write(txn);
    if (bug) fixture.store.switch_bugs({Bug::CompactDropsTombstoneAtRev});

    EXPECT_EQ(fixture.store.preview_compaction(Blob("a"), 4).size(), bug ? 0U : 1U);
    EXPECT_TRUE(fixture.store.preview_compaction(Blob("none"), 4).empty());
  }
}

TEST(Compaction, Bug18089KeepsOnlyTheNewKeys) {
  EXPECT_EQ(recreated(Rules{.bugs = {Bug::CompactDropsTombstoneAtRev}}).rows(), "4.2 4.3");
}

// A history with deletions and transactions in it, the same for one seed.
void write_history(Fixture& fixture, std::uint64_t seed, std::uint64_t changes) {
  const std::vector<std::string> keys = {"a", "b", "c", "d"};
  for (std::uint64_t i = 0; i < changes; ++i) {
    const std::uint64_t random = draw(seed, Purpose::TestData, 1, i);
    const std::string& key = keys[below(random, keys.size())];
    const std::uint64_t choice = below(mix(random), 10);
    if (choice < 3) {
      fixture.erase(key);
    } else if (choice < 4) {
      fixture.txn(txn_of({op(delete_of("a", from_key())), op(put_of(key, "again"))}));
    } else {
      fixture.put(key, text("{}", i));
    }
  }
}

// What any client could ask: all keys at all revisions, and watches from all of them.
std::vector<std::string> everything(Fixture& fixture) {
  std::vector<std::string> out;
  for (std::int64_t at = fixture.store.compact_revision(); at <= fixture.store.current_revision();
       ++at) {
    std::string line = text("@{}:", at);
    for (const auto& kv :
         fixture.range(range_of("a", from_key(), std::max<std::int64_t>(at, 1))).kvs) {
      line += text(" {}={} {} {} {}", kv.key.view(), kv.value.view(), kv.create_revision,
                   kv.mod_revision, kv.version);
    }
    out.push_back(line + " | " + fixture.watch(at));
  }
  return out;
}

TEST(Compaction, ACrashAtAnyPhaseChangesNothingThatAClientSees) {
  for (std::uint64_t seed = 0; seed < 30; ++seed) {
    const std::size_t limit = 1 + seed % 7;
    Fixture before;
    write_history(before, seed, 20);
    const auto at = static_cast<std::int64_t>(
        2 + below(mix(seed), static_cast<std::uint64_t>(before.store.current_revision() - 1)));
    Fixture calm = before;
    calm.compact(at, limit);
    const std::vector<std::string> expected = everything(calm);

    for (std::size_t crash_after = 0;; ++crash_after) {
      Fixture fixture = before;
      CompactionJob job = fixture.schedule(at);
      bool done = false;
      for (std::size_t i = 0; i < crash_after && !done; ++i) done = fixture.batch(job, limit);
      fixture.crash_and_resume(limit);

      SCOPED_TRACE(
          text("seed {}, compaction at {}, crash after {} batches", seed, at, crash_after));
      ASSERT_EQ(everything(fixture), expected);
      ASSERT_EQ(fixture.rows(), calm.rows());
      ASSERT_EQ(fixture.store.hash_kv(fixture.backend, 0), calm.store.hash_kv(calm.backend, 0));
      ASSERT_TRUE(violations(fixture.store, fixture.backend).empty());
      if (done) break;
    }
  }
}

// One key is changed once in a revision, as the rules of transactions want it.
void write_lawful_history(Fixture& fixture, std::uint64_t seed) {
  for (std::uint64_t i = 0; i < 24; ++i) {
    const std::uint64_t random = draw(seed, Purpose::TestData, 2, i);
    const Bytes key(1, static_cast<char>('a' + below(random, 4)));
    switch (below(mix(random), 6)) {
      case 0:
      case 1: fixture.erase(key); break;
      case 2:
        fixture.txn(txn_of({op(put_of("e", "1")), op(delete_of("a", "c")), op(put_of("c"))}));
        break;
      default: fixture.put(key, text("{}", i));
    }
  }
}

// Where a compaction may be cut off by a crash.
enum class CrashAt {
  BeforeScheduledCommit,
  AfterIndexPass,
  InBatch,
  AfterBatchCommit,
  AfterFinish
};

// Up to the crash; the batches before it are `batches`. False = the job ended before.
bool compact_until(Fixture& fixture, std::int64_t at, CrashAt crash, std::size_t batches,
                   std::size_t limit) {
  if (crash == CrashAt::BeforeScheduledCommit) {
    return fixture.store.schedule_compaction(fixture.backend, at).has_value();
  }
  CompactionJob job = fixture.schedule(at);
  for (std::size_t i = 0; i < batches; ++i) {
    if (fixture.batch(job, limit)) return crash == CrashAt::AfterFinish;
  }
  if (crash == CrashAt::AfterBatchCommit) return true;
  if (!job.index_done) fixture.store.compact_index(job);
  if (crash == CrashAt::AfterIndexPass) return batches == 0;
  return crash == CrashAt::InBatch &&
         !fixture.store.compact_batch(fixture.backend, job, limit).done;
}

std::vector<std::string> index_texts(const Fixture& fixture) {
  std::vector<std::string> out;
  for (const auto& [key, index] : fixture.store.index().keys()) {
    out.push_back(text("{} {}", key.view(), to_text(index)));
  }
  return out;
}

// Watches from every revision that may be asked for get what happened, no more and no less.
void expect_history(const Fixture& fixture, const Fixture& original) {
  const std::int64_t oldest = std::max<std::int64_t>(fixture.store.compact_revision(), 2);
  for (std::int64_t from = oldest; from <= fixture.store.current_revision(); ++from) {
    ASSERT_EQ(fixture.watch(from), original.watch(from)) << "watch from " << from;
  }
}

TEST(Compaction, ACrashAtEachPhaseKeepsIndexAndHistoryForEveryBatchLimit) {
  std::uint64_t crashes = 0;
  for (std::uint64_t seed = 0; seed < 14; ++seed) {
    Fixture original;
    write_lawful_history(original, seed);
    original.commit();
    const auto now = static_cast<std::uint64_t>(original.store.current_revision());
    const auto at = static_cast<std::int64_t>(2 + below(mix(seed), now - 1));
    for (std::size_t limit = 1; limit <= 7; ++limit) {
      for (const CrashAt crash :
           {CrashAt::BeforeScheduledCommit, CrashAt::AfterIndexPass, CrashAt::InBatch,
            CrashAt::AfterBatchCommit, CrashAt::AfterFinish}) {
        for (std::size_t batches = 0;; ++batches) {
          SCOPED_TRACE(text("seed {}, compaction at {}, limit {}, crash {} after {} batches", seed,
                            at, limit, static_cast<int>(crash), batches));
          Fixture fixture = original;
          const bool crashed = compact_until(fixture, at, crash, batches, limit);
          if (crashed) {
            ++crashes;
            fixture.crash_and_resume(limit);
            Fixture fresh = fixture;
            fresh.crash();
            ASSERT_EQ(index_texts(fixture), index_texts(fresh));
            ASSERT_EQ(fixture.store.current_revision(), original.store.current_revision());
            expect_history(fixture, original);
            if (testing::Test::HasFatalFailure()) return;
          }
          if (crash == CrashAt::BeforeScheduledCommit || batches > 40 / limit) break;
        }
      }
    }
  }
  EXPECT_GT(crashes, 1000U);
}

TEST(Restore, RebuildsTheRevisionsAndKeyIndexFromTheBackendAlone) {
  for (std::uint64_t seed = 100; seed < 130; ++seed) {
    Fixture fixture;
    write_history(fixture, seed, 40);
    fixture.compact(static_cast<std::int64_t>(2 + below(mix(seed), 20)));
    const std::vector<std::string> live = everything(fixture);
    std::vector<std::string> indexes;
    for (const auto& [key, index] : fixture.store.index().keys()) indexes.push_back(to_text(index));
    fixture.commit();

    fixture.crash_and_resume();

    EXPECT_EQ(everything(fixture), live);
    std::vector<std::string> restored;
    for (const auto& [key, index] : fixture.store.index().keys())
      restored.push_back(to_text(index));
    EXPECT_EQ(restored, indexes);
  }
}

TEST(Restore, KeepsTheVersionsAndDeletionsOfKeysWhoseFirstPutIsCompacted) {
  Fixture fixture;
  for (const char* key : {"a", "a", "b", "a"}) fixture.put(key);
  fixture.erase("b");
  fixture.compact(4);

  fixture.crash();

  EXPECT_EQ(fixture.index_of("a"), "[[3, 5]]");
  EXPECT_EQ(fixture.index_of("b"), "[[4, 6t][]]");
  EXPECT_EQ(fixture.put("a"), 7);
  const mvccpb::KeyValue a = fixture.range(range_of("a")).kvs.at(0);
  EXPECT_EQ(a.create_revision, 2) << "the key's first remaining record has its create revision";
  EXPECT_EQ(a.version, 4) << "and its version";
}

TEST(Restore, ResumesAnInterruptedCompaction) {
  Fixture fixture;
  for (int i = 0; i < 5; ++i) fixture.put("a");
  CompactionJob job = fixture.schedule(5);
  ASSERT_FALSE(fixture.batch(job, 2));

  const Store::Restored restored = fixture.crash();

  EXPECT_EQ(fixture.store.compact_revision(), 5) << "records below it are gone already";
  ASSERT_TRUE(restored.resume.has_value());
  fixture.finish(*restored.resume);
  EXPECT_EQ(fixture.rows(), "5 6");
}

TEST(Restore, DoesNotResumeAFinishedCompaction) {
  Fixture fixture;
  for (int i = 0; i < 4; ++i) fixture.put("a");
  fixture.compact(3);
  fixture.commit();

  Store again;
  const auto restored = again.restore(fixture.backend);

  ASSERT_TRUE(restored.has_value());
  EXPECT_FALSE(restored->resume);
  EXPECT_EQ(again.compact_revision(), 3);
}

TEST(Restore, OfAnEmptyBackendStartsAtRevisionOne) {
  Fixture fixture;
  fixture.crash();

  EXPECT_EQ(fixture.store.current_revision(), 1);
  EXPECT_EQ(fixture.store.compact_revision(), -1);
}

TEST(Restore, LosesOnlyWhatWasNotCommitted) {
  Fixture fixture;
  fixture.put("a", "1");
  fixture.commit();
  fixture.put("a", "2");

  fixture.crash();

  EXPECT_EQ(fixture.store.current_revision(), 2);
  EXPECT_EQ(fixture.range(range_of("a")).kvs.at(0).value.view(), "1");
}

TEST(Restore, ListsEveryKeyWithALease) {
  Fixture fixture;
  fixture.leases = {LeaseId(7), LeaseId(8)};
  auto leased = [](BytesView key, std::int64_t lease) {
    rpc::PutRequest put = put_of(key);
    put.lease = LeaseId(lease);
    return put;
  };
  fixture.apply(leased("a", 7));
  fixture.apply(leased("b", 7));
  fixture.apply(leased("c", 8));
  fixture.apply(leased("d", 8));
  fixture.put("b");               // detaches
  fixture.erase("c");             // as well
  fixture.apply(leased("a", 8));  // moves
  fixture.commit();

  const Store::Restored restored = fixture.crash();

  ASSERT_EQ(restored.leases.size(), 2U);
  EXPECT_EQ(restored.leases[0], (std::pair<Blob, LeaseId>(Blob("a"), LeaseId(8))));
  EXPECT_EQ(restored.leases[1], (std::pair<Blob, LeaseId>(Blob("d"), LeaseId(8))));
}

TEST(Restore, AnUndecodableRecordFailsWithItsKeyInTheError) {
  Fixture fixture;
  fixture.put("a");
  fixture.backend.put(backend::Bucket::Key, BucketKeyBytes({3, 0}), Blob("\xff\xff"));
  fixture.commit();

  const auto restored = fixture.store.restore(fixture.backend);

  ASSERT_FALSE(restored.has_value());
  EXPECT_EQ(restored.error().code, Errc::Corrupt);
  EXPECT_EQ(restored.error().detail.find(
                "cannot read the record 00000000000000035f0000000000000000 of the key bucket: "),
            0U);
}

TEST(Rules, OnlyMvccBugsAndSettingsChangeTheRulesDigest) {
  for (const Bug bug :
       {Bug::CompactDropsTombstoneAtRev, Bug::MvccRestoreIgnoresLoneTombstone,
        Bug::RestoreIgnoresScheduledCompact, Bug::CompactStopsAtGenerationEndingAtRev,
        Bug::StoreHashAfterInterruptedCompaction}) {
    EXPECT_NE(digest_of(Rules{.bugs = {bug}}), digest_of(Rules()));
  }
  Rules newer;
  newer.changes.set(Change::KeysOnlyFromIndex, true);
  EXPECT_NE(digest_of(newer), digest_of(Rules()));
  EXPECT_EQ(digest_of(Rules{.bugs = {Bug::DefragReusesTmpFile}}), digest_of(Rules()))
      << "a bug of another module";
}

}  // namespace
}  // namespace orrery::mvcc
