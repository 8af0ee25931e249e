// Tests that each watcher can explain why an event matches it or not, and that only watchers found by an index are
// examined.
#include <gtest/gtest.h>

#include "base/text.h"
#include "watch/support/explain_match.h"

namespace orrery::watch {
namespace {

rpc::WatchCreateRequest watch_request(std::string_view key, std::string_view end = {},
                                      std::int64_t start = 0) {
  rpc::WatchCreateRequest out;
  out.key = Blob(key);
  out.range_end = Blob(end);
  out.start_revision = start;
  return out;
}

Event put_at(std::int64_t revision, std::string_view key) {
  Event out;
  out.kv.key = Blob(key);
  out.kv.mod_revision = revision;
  return out;
}

WatchStore store_at(std::int64_t revision, const std::vector<rpc::WatchCreateRequest>& requests) {
  WatchStore store;
  store.open_stream(StreamId(1));
  for (const auto& one : requests) {
    EXPECT_TRUE(store.watch(StreamId(1), one, revision).has_value());
  }
  return store;
}

TEST(Explain, SaysWhyEachWatcherAcceptsOrRejectsTheEvent) {
  rpc::WatchCreateRequest only_deletions = watch_request("a");
  only_deletions.filters = {rpc::WatchFilter::NoPut};
  const WatchStore store =
      store_at(9, {watch_request("a"), watch_request("b"), watch_request("a", "c"),
                   watch_request("a", {}, 12), only_deletions, watch_request("a", {}, 3)});

  const EventVerdicts all = verdicts_of(store, put_at(10, "a"));

  const std::vector<Admission> expected = {Admission::Accepted, Admission::OtherKey,
                                           Admission::Accepted, Admission::BelowMinRevision,
                                           Admission::Filtered, Admission::Accepted};
  ASSERT_EQ(all.verdicts.size(), expected.size());
  for (std::size_t i = 0; i < expected.size(); ++i) {
    EXPECT_EQ(all.verdicts[i].match.verdict, expected[i]) << i;
  }
  EXPECT_EQ(all.verdicts[3].match.reason, "minRev 12 > 10");
  EXPECT_FALSE(all.verdicts[1].is_candidate);
  EXPECT_TRUE(all.verdicts[3].is_candidate) << "found by its key, then refused";
  EXPECT_FALSE(all.verdicts[5].is_candidate) << "unsynced: it will read the history";
}

TEST(Explain, ReportsIntervalTreeNodesVisitedAndTheCostOfALinearScan) {
  std::vector<rpc::WatchCreateRequest> requests;
  requests.reserve(1'001);
  for (int i = 0; i < 1'000; ++i) {
    requests.push_back(watch_request(text("k{:04}", i), text("k{:04}", i + 1)));
  }
  requests.push_back(watch_request("k0500"));
  const WatchStore store = store_at(1, requests);

  const EventVerdicts all = verdicts_of(store, put_at(2, "k0500"));

  EXPECT_EQ(all.naive, 1'001U);
  EXPECT_EQ(all.map_entries, 1U);
  EXPECT_GE(all.tree_nodes, 1U);
  EXPECT_LE(all.tree_nodes, 40U);
  EXPECT_EQ(std::ranges::count_if(all.verdicts, [](const auto& v) { return v.match.accepted(); }),
            2);
}

TEST(Explain, AgreesWithNotify) {
  WatchStore store =
      store_at(5, {watch_request("a"), watch_request("a", "c"), watch_request("b"),
                   watch_request("a", {}, 9), watch_request("b", "d"), watch_request("a", "b", 7)});
  const Event event = put_at(6, "a");

  std::vector<WatcherKey> explained;
  for (const WatcherVerdict& one : verdicts_of(store, event).verdicts) {
    if (one.match.accepted() && one.is_candidate) explained.push_back(one.watcher_key);
  }
  std::vector<WatcherKey> notified;
  NotifyPlan plan = store.begin_notify(6, {event});
  while (!plan.done()) notified.push_back(store.notify_one(plan).watcher_key);

  EXPECT_EQ(explained, notified);
}

TEST(Explain, PrintsOneLinePerWatcherWithWhyItMatchedOrNotAndThenTheLookupCost) {
  const WatchStore store = store_at(9, {watch_request("a"), watch_request("b", "d")});

  EXPECT_EQ(lines_of(verdicts_of(store, put_at(10, "a")), store),
            (std::vector<std::string>{
                "s1/0 \"a\" synced: accepted, \"a\" is in \"a\" and minRev 10 <= 10",
                "s1/1 [\"b\", \"d\") synced: rejected, \"a\" is not in [\"b\", \"d\") (not asked)",
                "looked at 1 node(s) of the tree and 1 entry of the map; a scan asks 2"}));
}

TEST(Explain, NamesAFewUnvisitedWatchersAndCountsTheRest) {
  std::vector<rpc::WatchCreateRequest> requests;
  requests.reserve(100);
  for (int i = 0; i < 100; ++i) requests.push_back(watch_request(text("k{:02}", i)));
  requests.push_back(watch_request("z"));
  const WatchStore store = store_at(1, requests);

  const std::vector<std::string> lines = lines_of(verdicts_of(store, put_at(2, "z")), store);

  ASSERT_EQ(lines.size(), 11U);
  EXPECT_TRUE(lines[7].starts_with("s1/7 \"k07\" synced: rejected")) << lines[7];
  EXPECT_TRUE(lines[8].starts_with("s1/100 \"z\" synced: accepted")) << lines[8];
  EXPECT_EQ(lines[9], "92 more that were not asked");

  const WatchStore crowd = store_at(1, std::vector(30, watch_request("z")));
  const std::vector<std::string> verdict_lines =
      lines_of(verdicts_of(crowd, put_at(2, "z")), crowd);
  ASSERT_EQ(verdict_lines.size(), 26U);
  EXPECT_EQ(verdict_lines[24], "6 more that were asked");

  const WatchStore few = store_at(1, std::vector(24, watch_request("z")));
  EXPECT_EQ(lines_of(verdicts_of(few, put_at(2, "z")), few).size(), 25U) << "none is left to count";
}

TEST(Explain, TheStoreCountsTheCostOfMatchingEventsToWatchers) {
  WatchStore store = store_at(5, {watch_request("a"), watch_request("b"), watch_request("a", "c")});
  (void)store.begin_notify(7, {put_at(6, "a"), put_at(7, "b")});

  EXPECT_EQ(store.match_cost(), (MatchCost{.looked_at = 4, .naive_scanned = 6}));
}

}  // namespace
}  // namespace orrery::watch
