// Tests HashKV against hashes recorded from upstream etcd.
#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "mvcc/kv_hash.h"
#include "tests/cluster/mvcc/kit.h"

namespace orrery::mvcc {
namespace {

std::uint32_t hash_at(const Fixture& fixture, std::int64_t revision) {
  const Result<KeyValueHash> hash = fixture.store.hash_kv(fixture.backend, revision);
  EXPECT_TRUE(hash.has_value()) << revision;
  return hash ? hash->hash : 0;
}

// put a=1 at 2, a=2 at 3, delete a at 4, put b=1 at 5.
Fixture golden() {
  Fixture fixture;
  fixture.put("a", "1");
  fixture.put("a", "2");
  fixture.erase("a");
  fixture.put("b", "1");
  return fixture;
}

TEST(HashKv, MatchesEtcdForAnEmptyStore) {
  const Fixture fixture;

  EXPECT_EQ(hash_at(fixture, 0), 1084519789U);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 0)->compact_revision, -1);
}

TEST(HashKv, MatchesEtcdForAFewRevisions) {
  const Fixture fixture = golden();

  EXPECT_EQ(hash_at(fixture, 0), 713085917U);
  EXPECT_EQ(hash_at(fixture, 5), 713085917U);
  EXPECT_EQ(hash_at(fixture, 3), 535221974U);
  EXPECT_EQ(hash_at(fixture, 4), 1363947557U);
}

TEST(HashKv, MatchesEtcdAfterEachCompaction) {
  Fixture fixture = golden();

  fixture.compact(3);
  EXPECT_EQ(hash_at(fixture, 0), 177806393U);
  fixture.compact(4);
  EXPECT_EQ(hash_at(fixture, 0), 800756125U);
  fixture.compact(5);
  EXPECT_EQ(hash_at(fixture, 0), 800756125U);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 0)->compact_revision, 5);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 0)->revision, 5);
}

TEST(HashKv, MatchesEtcdsRecordedHashesBeforeAndAfterEachCompaction) {
  struct Row {
    std::int64_t compacted;
    std::vector<std::pair<std::int64_t, std::uint32_t>> hashes;  // revision, hash
  };
  // The hash at the compaction's own revision is the one stored when it ran.
  const std::vector<Row> rows = {
      {-1, {{3, 535221974U}, {4, 1363947557U}, {5, 713085917U}, {0, 713085917U}}},
      {3, {{3, 535221974U}, {5, 177806393U}, {0, 177806393U}}},
      {4, {{5, 800756125U}, {0, 800756125U}}},
      {5, {{5, 800756125U}, {0, 800756125U}}},
  };
  Fixture fixture = golden();
  for (const Row& row : rows) {
    SCOPED_TRACE(text("compacted at {}", row.compacted));
    if (row.compacted > 0) fixture.compact(row.compacted, 1);

    for (const auto& [revision, hash] : row.hashes) EXPECT_EQ(hash_at(fixture, revision), hash);
    Fixture reopened = fixture;
    reopened.commit();
    reopened.crash_and_resume();
    EXPECT_EQ(hash_at(reopened, 0), row.hashes.back().second);
  }
}

TEST(HashKv, IsTheSameBeforeAndAfterAScheduledCompactionRuns) {
  for (const std::int64_t at : {3, 4, 5}) {
    Fixture done = golden();
    done.compact(at);
    Fixture half = golden();
    CompactionJob job = half.schedule(at);
    half.store.compact_index(job);

    EXPECT_EQ(hash_at(half, 0), hash_at(done, 0)) << at;
  }
}

TEST(HashKv, IsTheSameWhetherOrNotCompactionKeptTheTombstone) {
  Fixture newer = golden();
  Fixture older(Rules{.bugs = {Bug::CompactDropsTombstoneAtRev}});
  older.put("a", "1");
  older.put("a", "2");
  older.erase("a");
  older.put("b", "1");

  newer.compact(4);
  older.compact(4);

  EXPECT_EQ(newer.rows(), "4t 5");
  EXPECT_EQ(older.rows(), "5");
  EXPECT_EQ(hash_at(newer, 0), hash_at(older, 0));
}

TEST(HashKv, RefusesRevisionsBelowTheCompactionAndAboveTheCurrent) {
  Fixture fixture = golden();
  fixture.compact(4);

  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 3).error().code, Errc::Compacted);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 6).error().code, Errc::FutureRev);
  EXPECT_TRUE(fixture.store.hash_kv(fixture.backend, 4).has_value());
}

TEST(HashKv, StillChangesWithWritesAfterACompactionAtRevisionZero) {
  Fixture fixture = golden();
  fixture.compact(0);
  const std::uint32_t before = hash_at(fixture, 0);

  fixture.put("a", "more");

  EXPECT_NE(hash_at(fixture, 0), before);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 0)->compact_revision, 0);
}

TEST(CompactionHash, EqualsHashKvAtThatRevisionBeforeTheCompaction) {
  Fixture fixture = golden();
  const std::uint32_t before = hash_at(fixture, 4);

  fixture.compact(4, 1);

  ASSERT_EQ(fixture.store.compaction_hashes().size(), 1U);
  const KeyValueHash stored = fixture.store.compaction_hashes().back();
  EXPECT_EQ(stored.revision, 4);
  EXPECT_EQ(stored.compact_revision, -1);
  EXPECT_EQ(stored.hash, before);
  EXPECT_EQ(fixture.store.hash_kv(fixture.backend, 4), stored);
}

TEST(CompactionHash, TheNewestTenAreKept) {
  Fixture fixture;
  for (int i = 0; i < 15; ++i) fixture.put("k");
  for (std::int64_t revision = 2; revision <= 14; ++revision) fixture.compact(revision);

  ASSERT_EQ(fixture.store.compaction_hashes().size(), 10U);
  EXPECT_EQ(fixture.store.compaction_hashes().front().revision, 5);
  EXPECT_EQ(fixture.store.compaction_hashes().back().revision, 14);
}

TEST(CompactionHash, IsStoredForAnInterruptedCompactionOnlyWithTheBugOn) {
  for (const bool bug : {false, true}) {
    Fixture fixture(Rules{.bugs = bug ? switches::BugSet{Bug::StoreHashAfterInterruptedCompaction}
                                      : switches::BugSet{}});
    for (int i = 0; i < 4; ++i) fixture.put("k");
    const std::uint32_t whole = hash_at(fixture, 4);
    CompactionJob job = fixture.schedule(4);
    fixture.batch(job, 1);

    fixture.crash_and_resume();

    ASSERT_EQ(fixture.store.compaction_hashes().size(), bug ? 1U : 0U);
    if (bug) {
      EXPECT_NE(fixture.store.compaction_hashes().back().hash, whole);
    }
    fixture.compact(5);
    EXPECT_EQ(fixture.store.compaction_hashes().back().revision, 5);
  }
}

}  // namespace
}  // namespace orrery::mvcc
