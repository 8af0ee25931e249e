// Tests that a group's indexes find the same watchers as a linear scan.
#include "watch/group.h"

#include <map>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "base/seeded_random.h"

namespace orrery::watch {
namespace {

Watcher watcher_of(const std::string& key, const std::string& end = "") {
  Watcher out;
  out.key = Blob(key);
  out.range_end = Blob(end);
  return out;
}

WatcherKey name(WatchId id) {
  return {StreamId(1), id};
}

std::vector<WatchId> found(const WatcherGroup& group, const std::string& key) {
  std::vector<WatchId> out;
  group.watchers_for(Blob(key), [&](WatcherKey watcher_key) { out.push_back(watcher_key.id); });
  return out;
}

TEST(WatcherGroup, ALookupByKeyReturnsItsSingleKeyAndRangeWatchers) {
  WatcherGroup group;
  group.add(name(1), watcher_of("a"));
  group.add(name(2), watcher_of("a", "c"));
  group.add(name(3), watcher_of("b", std::string(1, '\0')));

  EXPECT_EQ(found(group, "a"), (std::vector<WatchId>{1, 2}));
  EXPECT_EQ(found(group, "b"), (std::vector<WatchId>{2, 3}));
  EXPECT_EQ(found(group, "c"), (std::vector<WatchId>{3}));
  EXPECT_EQ(found(group, "\xff\xff"), (std::vector<WatchId>{3}));
  EXPECT_TRUE(found(group, "A").empty());
}

TEST(WatcherGroup, ALookupAmongAThousandRangesVisitsFewOfThem) {
  WatcherGroup group;
  for (WatchId id = 1000; id < 2000; ++id)
    group.add(name(id), watcher_of(std::to_string(id), std::to_string(id) + "z"));

  for (const char* key : {"1000a", "1500a", "1999a"}) {
    EXPECT_EQ(found(group, key).size(), 1U) << key;
    EXPECT_LT(group.watchers_for(Blob(key), [](WatcherKey) {}).looked_at, 60U)
        << "the search for " << key << " enters subtrees that cannot hold it";
  }
}

TEST(WatcherGroup, WatchersOfOneRangeShareATreeNodeThatIsRemovedWithTheLastWatcher) {
  WatcherGroup group;
  group.add(name(1), watcher_of("a", "c"));
  group.add(name(2), watcher_of("a", "c"));
  EXPECT_EQ(group.ranges().size(), 1U);

  EXPECT_TRUE(group.remove(name(1), watcher_of("a", "c")));
  EXPECT_EQ(group.ranges().size(), 1U);
  EXPECT_TRUE(group.remove(name(2), watcher_of("a", "c")));

  EXPECT_EQ(group.ranges().size(), 0U);
  EXPECT_FALSE(group.remove(name(2), watcher_of("a", "c")));
  EXPECT_EQ(group, WatcherGroup());
}

TEST(WatcherGroup, WatchersOfOneKeyAreReturnedInIdOrderRegardlessOfInsertionOrder) {
  WatcherGroup group;
  for (const WatchId id : {5, 2, 9, 1}) group.add(name(id), watcher_of("a"));
  WatcherGroup other;
  for (const WatchId id : {1, 2, 3, 9}) other.add(name(id), watcher_of("a"));

  EXPECT_TRUE(group.remove(name(1), watcher_of("a")));
  EXPECT_FALSE(group.remove(name(1), watcher_of("a")));
  EXPECT_TRUE(group.remove(name(5), watcher_of("a")));
  EXPECT_TRUE(other.remove(name(3), watcher_of("a")));
  EXPECT_TRUE(other.remove(name(1), watcher_of("a")));

  EXPECT_EQ(found(group, "a"), (std::vector<WatchId>{2, 9}));
  EXPECT_EQ(group, other);
  EXPECT_EQ(digest_of(group), digest_of(other));
  EXPECT_FALSE(group.has(name(5), watcher_of("a")));
}

class RandomGroup {
 public:
  explicit RandomGroup(std::uint64_t seed) : seed_(seed) {}

  Watcher random_watcher(const std::string& key) {
    if (pick(3) == 0) return watcher_of(key);
    if (pick(8) == 0) return watcher_of(key, std::string(1, '\0'));
    return watcher_of(key, key + random_key());
  }

  void step() {
    const auto id = static_cast<WatchId>(pick(60));
    const auto known = model.find(id);
    if (known != model.end()) {
      EXPECT_TRUE(group.remove(name(id), known->second));
      model.erase(known);
      return;
    }
    const std::string key = random_key();
    const Watcher watcher = random_watcher(key);
    group.add(name(id), watcher);
    model[id] = watcher;
  }

  std::string random_key() {
    std::string out;
    for (std::uint64_t i = 0, n = 1 + pick(3); i < n; ++i) out += static_cast<char>('a' + pick(3));
    return out;
  }

  WatcherGroup group;
  std::map<WatchId, Watcher> model;

 private:
  std::uint64_t pick(std::uint64_t bound) {
    return below(draw(seed_, Purpose::TestData, 0, counter_++), bound);
  }

  std::uint64_t seed_;
  std::uint64_t counter_ = 0;
};

TEST(WatcherGroup, AgreesWithANaiveScanAfterEveryOfManyRandomSteps) {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    RandomGroup random(seed);
    for (int i = 0; i < 500; ++i) {
      random.step();
      const std::string key = random.random_key();
      std::set<WatchId> expected;
      for (const auto& [id, watcher] : random.model) {
        if (watcher.covers(key)) expected.insert(id);
        EXPECT_TRUE(random.group.has(name(id), watcher));
      }
      const std::vector<WatchId> ids = found(random.group, key);
      ASSERT_EQ(std::set<WatchId>(ids.begin(), ids.end()), expected);
      ASSERT_EQ(ids.size(), expected.size()) << "each watcher once";
      ASSERT_EQ(random.group.size(), random.model.size());
      std::size_t indexed = 0;
      for (const auto& [single, watchers] : random.group.singles()) indexed += watchers.size();
      for (const auto& [range, watchers] : random.group.ranges()) indexed += watchers.size();
      ASSERT_EQ(indexed, random.model.size());
    }
  }
}

}  // namespace
}  // namespace orrery::watch
