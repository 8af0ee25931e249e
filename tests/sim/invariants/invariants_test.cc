// Tests the invariants that no script can violate, by constructing states that only a bug in Orrery could produce.
#include "watch/support/invariants.h"

#include <set>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "auth/auth_store.h"
#include "base/invariant_catalog.h"
#include "lease/lessor.h"
#include "raft/election.h"
#include "raft/invariants/cluster_invariants.h"
#include "raft/invariants/raft_invariants.h"
#include "sim/invariants/index_order.h"
#include "sim/invariants/run_invariants.h"
#include "sim/invariants/service_invariants.h"
#include "sim/invariants/world_checks.h"
#include "tests/cluster/mvcc/kit.h"
#include "tests/sim/cluster.h"
#include "tests/sim/invariants/inside.h"
#include "tests/sim/invariants/observed_run.h"

namespace orrery::invariants {
namespace {

using ::testing::Contains;
using ::testing::IsEmpty;

std::set<std::string> broken(const Violations& violations) {
  std::set<std::string> out;
  for (const Violation& one : violations) out.insert(one.invariant);
  return out;
}

// Applies one corruption and expects the invariant that detects it.
template <class Value>
struct Spoilt {
  const char* invariant;
  void (*make)(Value&);
};

// Each fault is made in a sound value of its own.
template <class Value, class Look>
void expect_each_is_named(const std::vector<Spoilt<Value>>& faults, const Value& sound, Look look) {
  ASSERT_THAT(broken(look(sound)), IsEmpty());
  for (const Spoilt<Value>& fault : faults) {
    Value value = sound;
    fault.make(value);
    EXPECT_THAT(broken(look(value)), Contains(std::string(fault.invariant)));
  }
}

// ---- Raft

// One of three, with a log of these terms.
raft::Raft follower(const std::vector<std::uint64_t>& terms, std::uint64_t commit = 0,
                    std::uint64_t id = 1) {
  raft::Storage storage;
  raftpb::Snapshot origin;
  origin.conf_state.voters = {NodeId(1), NodeId(2), NodeId(3)};
  storage.set_snapshot(origin);
  std::vector<raftpb::Entry> entries;
  entries.reserve(terms.size());
  for (const std::uint64_t term : terms) {
    entries.push_back({{}, Term(term), Index(entries.size() + 1), Blob("x")});
  }
  storage.append(entries);
  storage.set_hard_state({Term(terms.back()), NodeId(0), Index(commit)});
  raft::Config config;
  config.id = NodeId(id);
  return {config, storage, raft::Io{}};
}

raft::State& state_of(raft::Raft& raft) {
  return inside<raft::State>(raft, "state");
}

raft::Raft leader() {
  raft::Raft out = follower({1, 1}, 1);
  raft::become_candidate(state_of(out), raft::Io{});
  raft::become_leader(state_of(out), raft::Io{});
  return out;
}

Sequence<raftpb::Entry>& stored(raft::Raft& raft) {
  return inside<Sequence<raftpb::Entry>>(raft.storage(), "entries");
}

raft::Unstable& unstable(raft::Raft& raft) {
  return inside<raft::Unstable>(state_of(raft).log, "unstable");
}

raft::Progress& progress_of_2(raft::Raft& raft) {
  return *state_of(raft).leader().progress.find(NodeId(2));
}

TEST(CorruptedState, CorruptRaftStateIsDetected) {
  using raft::Raft;
  const std::vector<Spoilt<Raft>> faults{
      {"applied <= applying <= committed <= last index",
       [](Raft& r) { inside<Index>(state_of(r).log, "committed") = Index(9); }},
      {"offset <= in progress <= end of the unstable log",
       [](Raft& r) { inside<Index>(unstable(r), "in_progress") = Index(9); }},
      {"the stable log reaches to the unstable one",
       [](Raft& r) { unstable(r) = raft::Unstable(Index(9)); }},
      {"an entry stands at its index", [](Raft& r) { stored(r).edit(1).index = Index(7); }},
      {"terms in the log never fall", [](Raft& r) { stored(r).edit(0).term = Term(2); }},
      {"a candidate has voted for itself",
       [](Raft& r) {
         raft::become_candidate(state_of(r), raft::Io{});
         state_of(r).vote = NodeId(2);
       }},
      {"learners are no voters", [](Raft& r) { state_of(r).cluster.learners.add(NodeId(2)); }},
      {"next learners are outgoing voters",
       [](Raft& r) { state_of(r).cluster.learners_next.add(NodeId(2)); }},
      {"only a joint configuration is left automatically",
       [](Raft& r) { state_of(r).cluster.auto_leave = true; }},
  };
  expect_each_is_named(faults, follower({1, 1}, 1), [](const Raft& r) { return violations(r); });
}

TEST(CorruptedState, CorruptFollowerProgressIsDetected) {
  using raft::Raft;
  const std::vector<Spoilt<Raft>> faults{
      {"a leader has voted for itself", [](Raft& r) { state_of(r).vote = NodeId(2); }},
      {"no entry is of a later term than the member's",
       [](Raft& r) { state_of(r).term = Term(0); }},
      {"match < next", [](Raft& r) { progress_of_2(r).next = progress_of_2(r).match; }},
      {"match is within the leader's log",
       [](Raft& r) {
         progress_of_2(r).match = Index(50);
         progress_of_2(r).next = Index(51);
       }},
      {"a snapshot is pending only in StateSnapshot",
       [](Raft& r) { progress_of_2(r).pending_snapshot = Index(1); }},
      {"appends are in flight only in StateReplicate",
       [](Raft& r) { progress_of_2(r).inflights.add(Index(1), 1); }},
      {"progress knows the learners", [](Raft& r) { progress_of_2(r).is_learner = true; }},
      {"progress is of members",
       [](Raft& r) { state_of(r).leader().progress.add(NodeId(9), progress_of_2(r)); }},
      {"every member has progress",
       [](Raft& r) { state_of(r).leader().progress.remove(NodeId(2)); }},
  };
  expect_each_is_named(faults, leader(), [](const Raft& r) { return violations(r); });
}

TEST(CorruptedState, AnIllegalRaftTransitionIsDetected) {
  using raft::Raft;
  const Raft sound = leader();
  const std::vector<Spoilt<Raft>> faults{
      {"a leader never overwrites or deletes entries of its log",
       [](Raft& r) { inside<Sequence<raftpb::Entry>>(unstable(r), "entries").clear(); }},
      {"the commit index never falls",
       [](Raft& r) { inside<Index>(state_of(r).log, "committed") = Index(0); }},
  };
  expect_each_is_named(faults, sound,
                       [&](const Raft& after) { return step_violations(sound, after); });

  Raft has_applied = sound;
  inside<Index>(state_of(has_applied).log, "applied") = Index(1);
  EXPECT_THAT(broken(step_violations(has_applied, sound)),
              Contains(std::string("the applied index never falls")));
}

TEST(CorruptedState, DivergentLogsAreDetected) {
  const raft::Raft one = follower({1, 1, 3}, 3);
  const raft::Raft two = follower({1, 2, 3}, 3, 2);
  const std::vector<const raft::Raft*> members{&one, &two};

  EXPECT_THAT(broken(raft::cluster_violations(members)), Contains(std::string("Log Matching")));
  EXPECT_THAT(broken(raft::cluster_violations(members)),
              Contains(std::string("State Machine Safety")));
}

// ---- the store's index

using mvcc::Generation;
using mvcc::KeyIndex;

Sequence<Generation>& generations(KeyIndex& index) {
  return inside<Sequence<Generation>>(index, "generations");
}

TEST(CorruptedState, ACorruptKeyIndexIsDetected) {
  KeyIndex sound;
  sound.put({2, 0});
  sound.put({3, 0});
  ASSERT_TRUE(sound.tombstone({4, 0}));
  sound.put({5, 0});
  const std::vector<Spoilt<KeyIndex>> faults{
      {"GenerationsEndWithTombstone",
       [](KeyIndex& k) { generations(k).edit(0).revisions.clear(); }},
      {"RevisionsAscend", [](KeyIndex& k) { generations(k).edit(0).revisions.edit(0) = {9, 0}; }},
      {"VersionCountsChanges", [](KeyIndex& k) { generations(k).edit(0).version = 0; }},
      {"ModifiedIsNewest",
       [](KeyIndex& k) { inside<mvcc::Revision>(k, "modified") = mvcc::Revision{4, 0}; }},
  };
  expect_each_is_named(faults, sound, [](const KeyIndex& k) { return violations(k); });
}

TEST(CorruptedState, AStoreThatDisagreesWithItsRecordsIsDetected) {
  mvcc::Fixture fixture;
  fixture.put("k");
  const std::vector<Spoilt<mvcc::Store>> faults{
      {"NoEmptyHistory",
       [](mvcc::Store& s) {
         KeyIndex nothing;
         generations(nothing).push_back({});
         auto& tree = inside<mvcc::TreeIndex>(s, "index");
         inside<mvcc::TreeIndex::Map>(tree, "keys").put(mvcc::IndexKey(Blob("z")), nothing);
       }},
      {"CompactedWasReached",
       [](mvcc::Store& s) { inside<std::int64_t>(s, "compact_revision") = 99; }},
      {"IndexedRowExists",
       [](mvcc::Store& s) { inside<mvcc::TreeIndex>(s, "index").put(Blob("z"), {9, 0}); }},
  };
  expect_each_is_named(faults, fixture.store,
                       [&](const mvcc::Store& s) { return violations(s, fixture.backend); });
}

// ---- watchers

using watch::WatchStore;

constexpr watch::StreamId kStream(1);
constexpr std::int64_t kRevision = 5;

rpc::WatchCreateRequest watch_of(const char* key, const char* end, std::int64_t from) {
  rpc::WatchCreateRequest out;
  out.key = Blob(key);
  out.range_end = Blob(end);
  out.start_revision = from;
  return out;
}

watch::Watcher& watcher(WatchStore& store, watch::WatchId id) {
  return *inside<watch::WatcherMap>(store, "watchers").edit({kStream, id});
}

OrderedMap<watch::StreamId, watch::WatchStream>& streams(WatchStore& store) {
  return inside<OrderedMap<watch::StreamId, watch::WatchStream>>(store, "streams");
}

// 0 and 1 are synced, 2 wants the past.
WatchStore watched() {
  WatchStore out;
  out.open_stream(kStream);
  for (const auto& request : {watch_of("a", "c", 0), watch_of("b", "d", 0), watch_of("a", "", 2)}) {
    EXPECT_TRUE(out.watch(kStream, request, kRevision));
  }
  return out;
}

TEST(CorruptedState, ACorruptWatchStoreIsDetected) {
  using watch::Place;
  const std::vector<Spoilt<WatchStore>> faults{
      {"a watcher is in exactly one place",
       [](WatchStore& s) { watcher(s, 0).place = Place::Victim; }},
      {"an unsynced watcher has a past to read",
       [](WatchStore& s) { watcher(s, 2).min_revision = 99; }},
      {"minRev is never below the start revision",
       [](WatchStore& s) { watcher(s, 2).start_revision = 4; }},
      {"only an unsynced watcher is marked as restored",
       [](WatchStore& s) { watcher(s, 0).restore = true; }},
      {"a watcher's stream is open", [](WatchStore& s) { streams(s).erase(kStream); }},
      {"an unsynced watcher, and nobody else, has a turn",
       [](WatchStore& s) { inside<watch::WatcherSet>(s, "turns").clear(); }},
      {"a group holds the watchers of its place",
       [](WatchStore& s) {
         inside<std::uint64_t>(inside<watch::WatcherGroup>(s, "synced"), "size") = 7;
       }},
      {"a victim batch holds known watchers",
       [](WatchStore& s) {
         watch::VictimBatch batch;
         batch.put({kStream, 9}, {});
         inside<Sequence<watch::VictimBatch>>(s, "victims").push_back(batch);
       }},
      {"an event channel holds at most its slots",
       [](WatchStore& s) {
         watch::EventChannel& channel = streams(s).edit(kStream)->events;
         EXPECT_TRUE(channel.push({}));
         inside<std::uint64_t>(channel, "slots") = 0;
       }},
  };
  expect_each_is_named(faults, watched(),
                       [](const WatchStore& s) { return violations(s, kRevision); });
}

TEST(CorruptedState, AMisplacedRangeInTheIntervalTreeIsDetected) {
  const WatchStore store = watched();
  const Blob& first = store.synced().ranges().begin()->range.begin;
  ASSERT_EQ(first, Blob("a"));

  const_cast<Blob&>(first) = Blob("z");

  EXPECT_THAT(broken(violations(store, kRevision)),
              Contains(std::string("the interval tree is a valid one")));
}

// ---- leases, users, locks

TEST(CorruptedState, LeasesThatDisagreeWithTheirKeysAreDetected) {
  using lease::Lessor;
  backend::Backend backend;
  Lessor sound;
  sound.grant(backend, LeaseId(7), 60, Nanos(0));
  sound.attach(Blob("a"), LeaseId(7));
  using Items = OrderedMap<Blob, LeaseId>;
  const std::vector<Spoilt<Lessor>> faults{
      {"KeyNamesItsLease", [](Lessor& l) { inside<Items>(l, "items").put(Blob("a"), LeaseId(9)); }},
      {"ItemsAreAttached", [](Lessor& l) { inside<Items>(l, "items").put(Blob("b"), LeaseId(7)); }},
      {"OnlyThePrimaryCounts", [](Lessor& l) { inside<bool>(l, "primary") = true; }},
  };
  expect_each_is_named(faults, sound, [](const Lessor& l) { return violations(l); });

  const std::vector<AttachedKey> orphan{{.key = Blob("a"), .lease = LeaseId(7)}};
  EXPECT_THAT(broken(attachment_violations(1, orphan)), Contains(std::string("LeaseKeysGone")));
}

TEST(CorruptedState, UsersThatDisagreeWithTheirRecordsAreDetected) {
  backend::Backend backend;
  auth::AuthStore store;
  ASSERT_TRUE(store.add_role(backend, "r"));
  ASSERT_THAT(violations(store, backend), IsEmpty());

  inside<std::uint64_t>(store, "revision") = 99;
  EXPECT_THAT(broken(violations(store, backend)), Contains(std::string("AuthIsWhatItsRowsSay")));
  backend.put(backend::Bucket::AuthUsers, "u", Blob("\xff\xff"));
  EXPECT_THAT(broken(violations(store, backend)), Contains(std::string("AuthRowsCanBeRead")));
}

TEST(CorruptedState, TwoHoldersOfOneLockAreDetected) {
  const std::vector<LockHolder> both{
      {.program = "a", .lock = "l", .token = 3, .key_is_there = true},
      {.program = "b", .lock = "l", .token = 4, .key_is_there = true}};

  EXPECT_THAT(broken(holder_violations(5, both)), Contains(std::string("OneHolder")));
}

// ---- the whole

// Without the others.
void put_alone(sim::World& world, std::uint32_t no, const char* key) {
  rpc::PutRequest put;
  put.key = Blob(key);
  server::VolatileState& memory = running(world, no);
  EXPECT_TRUE(memory.store.apply(memory.backend, put, [](LeaseId) { return true; }));
}

TEST(CorruptedState, AnInconsistentWorldIsDetected) {
  using sim::World;
  const std::vector<Spoilt<World>> faults{
      {"OrderOfProgress", [](World& w) { running(w, 2).consistent_on_disk = Index(99); }},
      {"AgendaMatchesState",
       [](World& w) { inside<OrderedMap<sim::EventQueueKey, bool>>(w, "agenda").clear(); }},
      {"MembersAgree", [](World& w) { put_alone(w, 1, "a"), put_alone(w, 2, "b"); }},
      {"LeaseKeysGone",
       [](World& w) {
         server::VolatileState& memory = running(w, 1);
         memory.lessor.grant(memory.backend, LeaseId(7), 60, w.now());
         memory.lessor.attach(Blob("never put"), LeaseId(7));
       }},
  };
  expect_each_is_named(faults, sim::testing::elected(),
                       [](const World& w) { return state_violations(w); });
}

TEST(CorruptedState, AFallingCommitIndexIsDetected) {
  const sim::World before = sim::testing::elected();
  sim::World after = before;
  inside<Index>(state_of(running(after, 1).raft).log, "committed") = Index(0);

  EXPECT_THAT(broken(WorldChecks().observe(before, after)),
              Contains(std::string("the commit index never falls")));
}

TEST(CorruptedState, AClusterThatNeverElectsALeaderIsDetected) {
  sim::World two_left = sim::testing::elected();
  const std::uint32_t leader = sim::testing::leader_of(two_left);
  ASSERT_TRUE(two_left.perform(sim::Crash{leader, {}}));
  EXPECT_THAT(progress_violations(two_left), IsEmpty()) << "one of them will";
  sim::World one_left = two_left;
  ASSERT_TRUE(one_left.perform(sim::Crash{leader % 3 + 1, {}}));
  EXPECT_THAT(progress_violations(one_left), IsEmpty()) << "it is no majority";

  inside<OrderedMap<sim::EventQueueKey, bool>>(two_left, "agenda").clear();

  EXPECT_THAT(broken(progress_violations(two_left)), Contains(std::string("Progress")));
}

TEST(CorruptedState, ApplyingAnUncommittedEntryIsDetected) {
  const Gauges ahead{.member = "n1", .commit = 1, .applied = 2};

  EXPECT_THAT(broken(gauge_violations(ahead)), Contains(std::string("AppliedIsCommitted")));
}

}  // namespace
}  // namespace orrery::invariants
