// Tests each historical watch bug with the schedule that triggers it, with the bug on and off.
// from: etcd issues 15271, 20221, 17529, 15220 and 20693 (B10 to B14 of docs/reference/museum.md)
#include <set>

#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "member.h"

namespace orrery::watch {
namespace {

// Returns the invariants that the stream's watches violate once the member is idle.
std::set<std::string> violated_invariants(Member& member, std::uint64_t client) {
  member.settle();
  std::set<std::string> out;
  const auto& history = member.history.values();
  for (const auto& watch : invariants::watches_of(member.clients[client].transcript, "s")) {
    for (const Violation& violation : invariants::watch_violations(watch, history)) {
      out.insert(violation.invariant);
    }
    for (const Violation& violation : invariants::watch_complete(watch, history, member.revision)) {
      out.insert(violation.invariant);
    }
  }
  return out;
}

using InvariantNames = std::set<std::string>;

Member b10(WatchBugs bugs) {
  Member member({}, bugs);
  member.open(1);
  member.watch(1, create("a"));
  for (int i = 0; i < 3; ++i) member.put("a");
  member.read(1);
  member.put_elsewhere("b");
  member.install_snapshot();
  member.settle();
  return member;
}

TEST(WatchBug, AStaleMinRevRepeatsEventsAfterASnapshot) {
  Member with = b10({.set = {Bug::WatchMinrevStaleWhenSynced}});
  Member without = b10({});

  EXPECT_EQ(brief(with.clients[1].responses()),
            "PUT a@2, PUT a@3, PUT a@4, PUT a@2, PUT a@3, PUT a@4");
  EXPECT_EQ(brief(without.clients[1].responses()), "PUT a@2, PUT a@3, PUT a@4");
  EXPECT_TRUE(violated_invariants(with, 1).contains("WatchUnique"));
  EXPECT_EQ(violated_invariants(without, 1), InvariantNames());
}

Member b11(WatchBugs bugs) {
  Member member({}, bugs);
  member.open(1);
  member.put("b");
  member.watch(1, create("a", 10));
  member.install_snapshot();
  member.sync_round();
  return member;
}

TEST(WatchBug, RestoreLowersTheStartOfAFutureWatch) {
  Member with = b11({.set = {Bug::WatchRestoreLowersMinrev}});
  Member without = b11({});
  EXPECT_EQ(with.store.find({StreamId(1), 0})->min_revision, 3);
  EXPECT_EQ(without.store.find({StreamId(1), 0})->min_revision, 10);

  with.put("a");
  without.put("a");

  EXPECT_EQ(brief(with.read(1)), "PUT a@3");
  EXPECT_EQ(brief(without.read(1)), "");
  EXPECT_EQ(violated_invariants(with, 1), InvariantNames{"WatchFilter"});
  EXPECT_EQ(violated_invariants(without, 1), InvariantNames());
}

TEST(WatchBug, WithTheBugOnAFutureWatchGetsProgressThatViolatesWatchBookmarkable) {
  for (const bool bug : {true, false}) {
    Member member(
        {}, {.set = bug ? switches::BugSet{Bug::ProgressForFutureWatch} : switches::BugSet{}});
    member.open(1);
    member.put("b");
    member.watch(1, create("a", 10));

    member.request(1, rpc::WatchProgressRequest{});

    EXPECT_EQ(member.read(1).size(), bug ? 1U : 0U);
    EXPECT_EQ(violated_invariants(member, 1),
              bug ? InvariantNames{"WatchBookmarkable"} : InvariantNames());
  }
}

Member b12(WatchBugs bugs) {
  Member member({.event_slots = 1}, bugs);
  member.open(1);
  for (int i = 0; i < 10; ++i) member.put("foo");
  member.history.compact(5);
  member.watch(1, create("foo", 1));
  member.watch(1, create("foo", 1));
  member.sync_round();
  member.read(1);
  member.put("foo");
  member.settle();
  return member;
}

TEST(WatchBug, WithTheBugOnACompactedWatcherWithAFullChannelIsMarkedSyncedAndMissesEvents) {
  Member with = b12({.set = {Bug::WatchSyncMarksUncancelledCompacted}});
  Member without = b12({});

  EXPECT_EQ(brief(with.clients[1].responses()), "PUT foo@12");
  EXPECT_EQ(brief(without.clients[1].responses()), "");
  EXPECT_EQ(without.clients[1].responses().back().compact_revision, 5);
  EXPECT_EQ(violated_invariants(with, 1), (InvariantNames{"WatchComplete", "WatchResumable"}));
  EXPECT_EQ(violated_invariants(without, 1), InvariantNames());
}

TEST(WatchBug, WithTheBugOnAProgressNotificationOvertakesEarlierEvents) {
  for (const bool bug : {true, false}) {
    Member member({}, {.set = bug ? switches::BugSet{Bug::ProgressBypassesEventChannel}
                                  : switches::BugSet{}});
    member.open(1);
    for (int i = 0; i < 99; ++i) member.put("a");
    member.watch(1, create("a", 1));

    member.request(1, rpc::WatchProgressRequest{});

    const auto responses = member.read(1);
    EXPECT_EQ(responses.size(), bug ? 1U : 0U);
    if (bug) {
      EXPECT_EQ(responses[0].header.revision, 100);
    }
    EXPECT_EQ(violated_invariants(member, 1),
              bug ? InvariantNames{"WatchBookmarkable"} : InvariantNames());
  }
}

TEST(WatchBug, WithTheBugOnAProgressRequestIsNotAnsweredUntilTheNextEvent) {
  Member member({}, {.set = {Bug::ProgressDeferredToNextEvent}});
  member.open(1);
  member.put("a");
  member.watch(1, create("b", 1));
  member.request(1, rpc::WatchProgressRequest{});
  member.settle();

  member.request(1, rpc::WatchProgressRequest{});
  EXPECT_TRUE(member.read(1).empty()) << "in sync, asked again, and still no answer";

  member.put("b");
  EXPECT_EQ(member.read(1).size(), 2U) << "the event, and progress at last";
}

Member b14(WatchBugs bugs) {
  Member member({}, bugs);
  member.open(1);
  for (int i = 0; i < 3; ++i) member.put("a");
  member.watch(1, create("a", 2));
  member.watch(1, create("zz", -1));
  member.settle();
  member.put("a");
  member.settle();
  return member;
}

TEST(WatchBug, AWatchAtMinusOneMakesTheOthersOfItsRoundMissEvents) {
  Member with = b14({.set = {Bug::WatchAcceptsRevMinusOne}});
  Member without = b14({});

  EXPECT_EQ(brief(with.clients[1].responses()), "PUT a@5");
  EXPECT_EQ(brief(without.clients[1].responses()), "PUT a@2, PUT a@3, PUT a@4, PUT a@5");
  EXPECT_EQ(violated_invariants(with, 1), (InvariantNames{"WatchComplete", "WatchResumable"}));
  EXPECT_EQ(violated_invariants(without, 1), InvariantNames());
}

// Not in the museum: progress for the whole stream (id -1) names no watches. One that is created while the
// answer waits in the event channel is announced through the control channel before it.
TEST(WatchBug, StreamProgressWronglyCoversAWatchCreatedMeanwhile) {
  Member member;
  member.open(1);
  member.put("a");
  member.watch(1, create("b"));
  member.request(1, rpc::WatchProgressRequest{});

  member.watch(1, create("a", 1));

  EXPECT_EQ(violated_invariants(member, 1), InvariantNames{"WatchBookmarkable"});
}

}  // namespace
}  // namespace orrery::watch
