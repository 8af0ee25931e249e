// Tests WatcherMap against std::map, and the watcher set against std::set.
#include "watch/support/watcher_map.h"

#include <limits>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "watch/support/watcher_key_set.h"

namespace orrery::watch {
namespace {

Watcher watcher_from(std::int64_t revision) {
  return Watcher{.start_revision = revision};
}

using NamesAndRevisions = std::vector<std::pair<WatcherKey, std::int64_t>>;

NamesAndRevisions contents_of(const WatcherMap& map) {
  NamesAndRevisions out;
  for (const auto& [watcher_key, watcher] : map)
    out.emplace_back(watcher_key, watcher.start_revision);
  return out;
}

NamesAndRevisions of_stream(const WatcherMap& map, StreamId stream) {
  NamesAndRevisions out;
  for (const auto& [who, watcher] : map.on_stream(stream))
    out.emplace_back(who, watcher.start_revision);
  return out;
}

class RandomNames {
 public:
  explicit RandomNames(std::uint64_t seed) : seed_(seed) {}

  std::uint64_t below(std::uint64_t bound) {
    return orrery::below(draw(seed_, Purpose::TestData, 0, counter_++), bound);
  }

  WatcherKey name() {
    static constexpr std::int64_t kFar = std::numeric_limits<std::int64_t>::max();
    const auto id = static_cast<WatchId>(below(60));
    switch (below(8)) {
      case 0: return {StreamId(1 + below(3)), -id};
      case 1: return {StreamId(1 + below(3)), kFar - id};
      case 2: return {StreamId(1 + below(3)), id - kFar - 1};
      default: return {StreamId(1 + below(3)), id};
    }
  }

 private:
  std::uint64_t seed_;
  std::uint64_t counter_ = 0;
};

void expect_watchers(const WatcherMap& map, const std::map<WatcherKey, std::int64_t>& model) {
  ASSERT_EQ(contents_of(map), NamesAndRevisions(model.begin(), model.end()));
  ASSERT_EQ(map.size(), model.size());
  for (std::uint64_t stream = 0; stream <= 4; ++stream) {
    NamesAndRevisions expected;
    for (const auto& entry : model) {
      if (entry.first.stream == StreamId(stream)) expected.push_back(entry);
    }
    ASSERT_EQ(of_stream(map, StreamId(stream)), expected);
  }
  WatcherMap afresh;
  for (auto it = model.rbegin(); it != model.rend(); ++it) {
    afresh.put(it->first, watcher_from(it->second));
  }
  ASSERT_EQ(map, afresh);
  ASSERT_EQ(digest_of(map), digest_of(afresh));
}

TEST(WatcherMap, MatchesAStdMapUnderRandomOperations) {
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    RandomNames random(seed);
    WatcherMap map;
    std::map<WatcherKey, std::int64_t> model;
    WatcherMap kept;
    std::map<WatcherKey, std::int64_t> kept_model;
    for (int round = 0; round < 1500; ++round) {
      const WatcherKey watcher_key = random.name();
      const auto revision = static_cast<std::int64_t>(random.below(100));
      switch (random.below(3)) {
        case 0: ASSERT_EQ(map.erase(watcher_key), model.erase(watcher_key) == 1); break;
        case 1:
          ASSERT_EQ(map.put(watcher_key, watcher_from(revision)),
                    model.insert_or_assign(watcher_key, revision).second);
          break;
        default:
          if (Watcher* watcher = map.edit(watcher_key)) {
            watcher->start_revision = model.at(watcher_key) = revision;
          } else {
            ASSERT_FALSE(model.contains(watcher_key));
          }
      }
      ASSERT_EQ(map.contains(watcher_key), model.contains(watcher_key));
      if (round == 700) kept = map, kept_model = model;
      if (round % 100 == 0) expect_watchers(map, model);
    }
    expect_watchers(map, model);
    expect_watchers(kept, kept_model);
    for (const auto& [watcher_key, revision] : model) map.erase(watcher_key);
    EXPECT_EQ(map, WatcherMap());
  }
}

TEST(WatcherMap, AStreamsWatchersIncludeTheExtremeIdsAndNoneOfItsNeighbors) {
  using Ids = std::numeric_limits<WatchId>;
  WatcherMap map;
  for (const StreamId stream : {StreamId(1), StreamId(2), StreamId(4)}) {
    for (const WatchId id : {Ids::min(), Ids::max()}) map.put({stream, id}, Watcher());
  }
  EXPECT_EQ(of_stream(map, StreamId(2)),
            (NamesAndRevisions{{{StreamId(2), Ids::min()}, 0}, {{StreamId(2), Ids::max()}, 0}}));
  EXPECT_TRUE(map.on_stream(StreamId(3)).empty());
}

TEST(WatcherKeySet, MatchesANonEmptyStdSetUnderRandomOperations) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    RandomNames random(seed);
    const WatcherKey begin = random.name();
    WatcherKeySet names(begin);
    std::set<WatcherKey> model{begin};
    for (int round = 0; round < 300; ++round) {
      const WatcherKey watcher_key = random.name();
      if (random.below(2) == 0) {
        ASSERT_EQ(names.add(watcher_key), model.insert(watcher_key).second);
      } else if (model.size() > 1 || !model.contains(watcher_key)) {
        ASSERT_EQ(names.remove(watcher_key), model.erase(watcher_key) == 1);
      }
      ASSERT_EQ(names.has(watcher_key), model.contains(watcher_key));
      std::vector<WatcherKey> seen;
      names.visit([&](WatcherKey one) { seen.push_back(one); });
      ASSERT_EQ(seen, std::vector<WatcherKey>(model.begin(), model.end()));
      ASSERT_EQ(names.size(), model.size());
    }
    WatcherKeySet afresh(*model.rbegin());
    for (const WatcherKey watcher_key : model) afresh.add(watcher_key);
    EXPECT_EQ(names, afresh);
    EXPECT_EQ(digest_of(names), digest_of(afresh));
  }
}

TEST(WatcherMap, DifferenceListsAddedChangedAndRemovedWatchers) {
  WatcherMap before;
  for (WatchId id = 0; id < 200; ++id) before.put({StreamId(1), id}, watcher_from(1));
  WatcherMap after = before;
  after.erase({StreamId(1), 3});
  after.put({StreamId(1), 70}, watcher_from(2));
  after.put({StreamId(1), 71}, watcher_from(1));
  after.put({StreamId(2), 0}, watcher_from(5));
  NamesAndRevisions found;
  difference(before, after, [&](WatcherKey watcher_key, const Watcher* old, const Watcher* now) {
    found.emplace_back(watcher_key, (now == nullptr ? 0 : now->start_revision) -
                                        (old == nullptr ? 0 : old->start_revision));
  });
  EXPECT_EQ(found, (NamesAndRevisions{
                       {{StreamId(1), 3}, -1}, {{StreamId(1), 70}, 1}, {{StreamId(2), 0}, 5}}));
}

}  // namespace
}  // namespace orrery::watch
