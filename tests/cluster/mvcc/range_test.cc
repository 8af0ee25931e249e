// Tests reads: intervals, past revisions, limits, sorting and filters.
#include <gtest/gtest.h>

#include "mvcc/interval.h"
#include "tests/cluster/mvcc/kit.h"

namespace orrery::mvcc {
namespace {

using Keys = std::vector<std::string>;
using rpc::SortOrder;
using rpc::SortTarget;

// p0..p4 with values 9..5, at revisions 2..6.
Fixture five() {
  Fixture fixture;
  for (int i = 0; i < 5; ++i) fixture.write(text("p{}", i), text("{}", 9 - i));
  return fixture;
}

rpc::RangeRequest all() {
  return range_of("p", "q");
}

TEST(Range, KeyAndRangeEndHaveEtcdsMeaning) {
  Fixture fixture;
  for (const char* key : {"a", "b", "c", "\xff", "\xff\xff"}) fixture.write(key);
  struct Row {
    const char* name;
    rpc::RangeRequest request;
    Keys keys;
  };
  const std::vector<Row> table = {
      {"single", range_of("b"), {"b"}},
      {"single, missing", range_of("bb"), {}},
      {"half open", range_of("a", "c"), {"a", "b"}},
      {"from key", range_of("b", from_key()), {"b", "c", "\xff", "\xff\xff"}},
      {"everything", range_of(from_key(), from_key()), {"a", "b", "c", "\xff", "\xff\xff"}},
      {"end before key", range_of("c", "a"), {}},
      {"end equals key", range_of("b", "b"), {}},
      {"prefix of 0xff", range_of("\xff", from_key()), {"\xff", "\xff\xff"}},
  };
  for (const Row& row : table) {
    const rpc::RangeResponse response = fixture.range(row.request);
    EXPECT_EQ(keys_of(response), row.keys) << row.name;
    EXPECT_EQ(response.count, static_cast<std::int64_t>(row.keys.size())) << row.name;
    EXPECT_FALSE(response.more) << row.name;
    EXPECT_EQ(response.header.revision, 6) << row.name;
  }
}

TEST(Range, ReadsPastRevisionsWithTheCurrentRevisionInTheHeader) {
  Fixture fixture;
  fixture.write("k", "1");
  fixture.write("k", "2");
  fixture.write("k", std::nullopt);
  fixture.write("k", "3");

  const auto at = [&](std::int64_t revision) { return fixture.range(range_of("k", {}, revision)); };

  EXPECT_EQ(at(1).count, 0);
  EXPECT_EQ(at(2).kvs.at(0).value.view(), "1");
  EXPECT_EQ(at(3).kvs.at(0).version, 2);
  EXPECT_EQ(at(4).count, 0);
  EXPECT_EQ(at(5).kvs.at(0).create_revision, 5);
  EXPECT_EQ(at(5).kvs.at(0).version, 1);
  EXPECT_EQ(at(0).kvs, at(5).kvs);
  EXPECT_EQ(at(-3).kvs, at(5).kvs);
  EXPECT_EQ(at(2).header.revision, 5);
}

TEST(Range, RejectsAFutureRevision) {
  const Fixture fixture = five();

  const auto future = fixture.store.range(fixture.backend, range_of("p0", {}, 7));

  ASSERT_FALSE(future.has_value()) << "the store is at revision 6";
  EXPECT_EQ(future.error().code, Errc::FutureRev);
  EXPECT_EQ(fixture.range(range_of("p0", {}, 6)).count, 1);
}

TEST(Range, RejectsCompactedAndFutureRevisions) {
  Fixture fixture;
  for (int i = 0; i < 4; ++i) fixture.write("k");
  fixture.compact(3);

  const auto error = [&](std::int64_t revision) {
    const auto response = fixture.store.range(fixture.backend, range_of("k", {}, revision));
    return response ? std::string("ok") : response.error().detail;
  };

  EXPECT_EQ(error(2), "etcdserver: mvcc: required revision has been compacted");
  EXPECT_EQ(error(3), "ok");
  EXPECT_EQ(error(5), "ok");
  EXPECT_EQ(error(6), "etcdserver: mvcc: required revision is a future revision");
}

TEST(Range, TracesWhyItIsRefused) {
  const Fixture fixture = five();
  std::vector<GuardRecord> records;

  const ConditionTrace trace(&records);
  ASSERT_FALSE(fixture.store.range(fixture.backend, range_of("p0", {}, 9)));

  EXPECT_EQ(records.back().description, "the store has reached the requested revision");
  EXPECT_FALSE(records.back().held);
}

TEST(Range, LimitRestrictsTheResultsButNotTheCount) {
  const Fixture fixture = five();
  for (const std::int64_t limit : {0, 1, 4, 5, 6, -1}) {
    rpc::RangeRequest request = all();
    request.limit = limit;

    const rpc::RangeResponse response = fixture.range(request);

    const bool cuts = limit > 0 && limit < 5;
    EXPECT_EQ(response.kvs.size(), cuts ? static_cast<std::size_t>(limit) : 5U) << limit;
    EXPECT_EQ(response.more, cuts) << limit;
    EXPECT_EQ(response.count, 5) << limit;
  }
}

TEST(Range, CountOnlyIgnoresLimitAndFilters) {
  const Fixture fixture = five();
  rpc::RangeRequest request = all();
  request.count_only = true;
  request.limit = 2;
  request.min_mod_revision = 5;

  const rpc::RangeResponse response = fixture.range(request);

  EXPECT_TRUE(response.kvs.empty());
  EXPECT_EQ(response.count, 5);
  EXPECT_FALSE(response.more);
}

TEST(Range, KeysOnlyEmptiesValuesAfterSorting) {
  const Fixture fixture = five();
  rpc::RangeRequest request = all();
  request.keys_only = true;
  request.sort_target = SortTarget::Value;
  request.sort_order = SortOrder::Ascend;

  const rpc::RangeResponse response = fixture.range(request);

  EXPECT_EQ(keys_of(response), (Keys{"p4", "p3", "p2", "p1", "p0"}));
  for (const auto& kv : response.kvs) EXPECT_TRUE(kv.value.empty());
}

TEST(Range, SortsByEveryTarget) {
  Fixture fixture;
  fixture.write("a", "3");  // 2
  fixture.write("b", "1");  // 3
  fixture.write("c", "2");  // 4
  fixture.write("a", "3");  // 5, version 2
  struct Row {
    SortTarget target;
    Keys ascending;
    Keys descending;
  };
  const std::vector<Row> table = {
      {SortTarget::Key, {"a", "b", "c"}, {"c", "b", "a"}},
      {SortTarget::Version, {"b", "c", "a"}, {"a", "b", "c"}},  // equal ones in key order
      {SortTarget::Create, {"a", "b", "c"}, {"c", "b", "a"}},
      {SortTarget::Mod, {"b", "c", "a"}, {"a", "c", "b"}},
      {SortTarget::Value, {"b", "c", "a"}, {"a", "c", "b"}},
  };
  for (const Row& row : table) {
    rpc::RangeRequest request = range_of("a", "d");
    request.sort_target = row.target;
    EXPECT_EQ(keys_of(fixture.range(request)), row.ascending);
    request.sort_order = SortOrder::Ascend;
    EXPECT_EQ(keys_of(fixture.range(request)), row.ascending);
    request.sort_order = SortOrder::Descend;
    EXPECT_EQ(keys_of(fixture.range(request)), row.descending);
  }
}

TEST(Range, WithoutASortOrderTheLimitAppliesBeforeSorting) {
  const Fixture fixture = five();
  rpc::RangeRequest request = all();
  request.sort_target = SortTarget::Value;
  request.limit = 2;

  EXPECT_EQ(keys_of(fixture.range(request)), (Keys{"p2", "p1"}));
  request.sort_order = SortOrder::Ascend;
  EXPECT_EQ(keys_of(fixture.range(request)), (Keys{"p4", "p3"}));
  EXPECT_TRUE(fixture.range(request).more);
}

// from: upstream etcd 3.4.23, queried with etcdctl.
TEST(Range, TiesAreOrderedAsGosSortOrdersThem) {
  Fixture fixture;
  for (int i = 10; i < 34; ++i) fixture.write(text("p{}", i), text("{}", i * 7 % 3));
  const auto order = [&](SortTarget target, SortOrder direction) {
    rpc::RangeRequest request = all();
    request.sort_target = target;
    request.sort_order = direction;
    std::string out;
    for (const std::string& key : keys_of(fixture.range(request))) out += key.substr(1) + " ";
    return out;
  };

  EXPECT_EQ(order(SortTarget::Value, SortOrder::Ascend),
            "18 33 12 30 27 15 24 21 22 25 31 13 10 28 16 19 26 14 23 29 17 20 32 11 ");
  EXPECT_EQ(order(SortTarget::Value, SortOrder::Descend),
            "20 11 32 29 14 26 23 17 22 25 31 13 10 16 28 19 15 27 24 21 30 18 12 33 ");
  EXPECT_EQ(order(SortTarget::Version, SortOrder::Descend),
            "10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30 31 32 33 ");
}

TEST(Range, FiltersApplyBeforeTheLimitAndDoNotAffectTheCount) {
  Fixture fixture = five();
  fixture.write("p0", "new");  // created at 2, changed at 7
  const auto keys = [&](auto set) {
    rpc::RangeRequest request = all();
    set(request);
    const rpc::RangeResponse response = fixture.range(request);
    EXPECT_EQ(response.count, 5);
    return keys_of(response);
  };

  EXPECT_EQ(keys([](auto& r) { r.min_mod_revision = 5; }), (Keys{"p0", "p3", "p4"}));
  EXPECT_EQ(keys([](auto& r) { r.max_mod_revision = 4; }), (Keys{"p1", "p2"}));
  EXPECT_EQ(keys([](auto& r) { r.min_create_revision = 5; }), (Keys{"p3", "p4"}));
  EXPECT_EQ(keys([](auto& r) { r.max_create_revision = 3; }), (Keys{"p0", "p1"}));
  EXPECT_EQ(keys([](auto& r) { r.min_mod_revision = 4, r.limit = 2; }), (Keys{"p0", "p2"}));
}

TEST(Range, ACopyOfTheStoreIsUnaffectedByChangesToTheOriginal) {
  Fixture fixture = five();
  const Fixture copy = fixture;
  const Digest before = digest_of(copy.store);

  fixture.erase("p", "q");
  fixture.compact(7);

  EXPECT_EQ(copy.range(all()).count, 5);
  EXPECT_EQ(digest_of(copy.store), before);
  EXPECT_NE(digest_of(fixture.store), before);
}

TEST(Range, TheLimitAppliesAfterTheRevisionFilters) {
  Fixture fixture;
  for (const char* key : {"a", "b", "c", "d"}) fixture.write(key);
  rpc::RangeRequest request = range_of("a", from_key());
  request.min_mod_revision = 4;
  request.limit = 1;

  const rpc::RangeResponse response = fixture.range(request);

  EXPECT_EQ(keys_of(response), std::vector<std::string>{"c"});
  EXPECT_EQ(response.count, 4);
  EXPECT_TRUE(response.more);
}

TEST(KeyInterval, ContainsOnlyTheKeysOfASingleKeyHalfOpenOrFromKeyRange) {
  EXPECT_TRUE(KeyInterval::of("b", "").contains("b"));
  EXPECT_FALSE(KeyInterval::of("b", "").contains("b1"));
  EXPECT_TRUE(KeyInterval::of("b", "d").contains("c"));
  EXPECT_FALSE(KeyInterval::of("b", "d").contains("a"));
  EXPECT_FALSE(KeyInterval::of("b", "d").contains("d"));
  EXPECT_TRUE(KeyInterval::of("b", from_key()).contains("z"));
}

}  // namespace
}  // namespace orrery::mvcc
