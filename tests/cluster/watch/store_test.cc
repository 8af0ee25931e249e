// Tests the rules of the watch store, one per test.
// from: etcd server/storage/mvcc/watchable_store.go
#include <gtest/gtest.h>

#include "base/condition_trace.h"
#include "member.h"
#include "watch/support/explain_match.h"

namespace orrery::watch {
namespace {

const Watcher& watcher_with(const Member& member, WatchId id) {
  const Watcher* watcher = member.store.find({StreamId(1), id});
  check(watcher != nullptr, "the store has the watcher");
  return *watcher;
}

Place place_of(const Member& member, WatchId id) {
  return watcher_with(member, id).place;
}

std::int64_t min_revision_of(const Member& member, WatchId id) {
  return watcher_with(member, id).min_revision;
}

std::string violated(const Member& member) {
  return sentences(violations(member.store, member.revision));
}

TEST(WatchStore, ANewWatchersPlaceAndMinRevisionFollowFromItsStartRevision) {
  struct Row {
    std::int64_t start;
    Place place;
    std::int64_t min_revision;
  };
  for (const Row row :
       {Row{0, Place::Synced, 6}, Row{2, Place::Unsynced, 2}, Row{5, Place::Unsynced, 5},
        Row{6, Place::Synced, 6}, Row{9, Place::Synced, 9}}) {
    SCOPED_TRACE("the store is at revision 5, and the watch starts at " +
                 std::to_string(row.start));
    Member member = member_with_stream();
    member.revision = 5;

    member.watch(1, create("a", row.start));

    EXPECT_EQ(place_of(member, 0), row.place);
    EXPECT_EQ(min_revision_of(member, 0), row.min_revision);
    EXPECT_EQ(violated(member), "");
  }
}

TEST(WatchStore, CancelTakesAWatcherOutOfItsGroup) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.watch(1, create_range("a", "c", 1));

  for (const WatchId id : {0, 1}) {
    EXPECT_EQ(member.store.cancel({StreamId(1), id}), Canceled::Done);
    EXPECT_EQ(member.store.cancel({StreamId(1), id}), Canceled::Unknown);
    EXPECT_EQ(violated(member), "");
  }
  EXPECT_TRUE(member.store.watchers().empty());
}

TEST(WatchStore, ClosingAStreamRemovesItAndOnlyItsWatchers) {
  Member member = member_with_stream();
  member.open(2);
  for (const std::uint64_t stream : {1U, 1U, 2U}) member.watch(stream, create("a"));

  EXPECT_TRUE(member.store.close_stream(StreamId(1)));

  EXPECT_EQ(member.store.watchers().size(), 1U);
  EXPECT_EQ(member.store.streams().size(), 1U);
  EXPECT_EQ(violated(member), "");
  EXPECT_FALSE(member.store.has_event(StreamId(1)));
  EXPECT_FALSE(member.store.receive(StreamId(1)));
  EXPECT_TRUE(member.store.close_stream(StreamId(1))) << "it is closed already";
}

TEST(WatchStore, AWatchFromAFutureRevisionIsSyncedAndSkipsEarlierEvents) {
  Member member = member_with_stream();
  member.watch(1, create("a", 4));
  EXPECT_EQ(place_of(member, 0), Place::Synced);
  EXPECT_EQ(min_revision_of(member, 0), 4);

  member.put("a");
  member.put("a");
  member.put("a");

  EXPECT_EQ(brief(member.read(1)), "PUT a@4");
}

TEST(WatchStore, NotifySendsOnceToEachSyncedWatcherOfTheKeyAndToNoOther) {
  Member member = member_with_stream();
  member.put("a");
  member.watch(1, create("a"));
  member.watch(1, create("b"));
  member.watch(1, create_range("a", "c"));
  member.watch(1, create("a", 1));

  NotifyPlan plan = member.begin(member.history.commit({{"a", "x"}}));

  ASSERT_EQ(plan.sends.size(), 2U);
  EXPECT_EQ(plan.sends[0].who.id, 0);
  EXPECT_EQ(plan.sends[1].who.id, 2);
}

TEST(WatchStore, WatchersOfTheSameEventsShareOneList) {
  Member member = member_with_stream();
  for (int i = 0; i < 3; ++i) member.watch(1, create("a"));

  const NotifyPlan plan = member.begin(member.history.commit({{"a", "x"}}));

  EXPECT_TRUE(plan.sends[0].events.same_box(plan.sends[2].events));
}

TEST(WatchStore, EachSendOfANotifyIsItsOwnStep) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.watch(1, create("a"));
  NotifyPlan plan = member.begin(member.history.commit({{"a", "x"}}));

  member.store.notify_one(plan);

  EXPECT_EQ(min_revision_of(member, 0), 3);
  EXPECT_EQ(min_revision_of(member, 1), 2);
  EXPECT_EQ(member.read(1).size(), 1U);
}

TEST(WatchStore, ALiveBatchIsOneRevisionWithThatRevisionInItsHeader) {
  Member member = member_with_stream();
  member.watch(1, create_range("a", "z"));

  member.commit({{"a", "1"}, {"b", "2"}});

  const auto responses = member.read(1);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_EQ(responses[0].header.revision, 2);
  EXPECT_EQ(brief(responses), "PUT a@2, PUT b@2");
}

TEST(WatchStore, AWatcherBecomesAVictimWhenItsChannelIsFull) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  for (std::uint64_t i = 0; i < kEventSlots; ++i) member.put("a");
  EXPECT_EQ(place_of(member, 0), Place::Synced);

  member.put("a");

  EXPECT_EQ(place_of(member, 0), Place::Victim);
  EXPECT_EQ(member.store.victims().size(), 1U);
  EXPECT_EQ(min_revision_of(member, 0), 131);
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, NotifyingKeepsTheVictimsOfEachWriteInOneBatchWithTheirEvents) {
  Member member = member_with_stream({.event_slots = 1});
  for (const char* key : {"a", "a", "a", "b"}) member.watch(1, create(key));

  member.put("a");
  ASSERT_EQ(member.store.victims().size(), 1U) << "one write made two victims";
  for (const auto& [key, entry] : member.store.victims()[0]) EXPECT_EQ(entry.events->size(), 1U);
  member.put("b");
  EXPECT_EQ(member.store.victims().size(), 2U) << "the next write opens its own batch";
}

TEST(WatchStore, NotifyingAddsTheCostOfEachSearchToMatchCost) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.watch(1, create("b"));

  member.put("a");
  member.put("a");

  EXPECT_EQ(member.store.match_cost().naive_scanned, 4U) << "two events, two synced watchers";
}

TEST(WatchStore, NotifyingSkipsAWatcherThatWasCanceledAfterThePlan) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  NotifyPlan plan = member.begin(member.history.commit({{"a", "x"}}));
  member.store.cancel({StreamId(1), 0});

  EXPECT_EQ(member.store.notify_one(plan).kind, SendKind::Gone);
}

TEST(WatchStore, AWriteSkipsAVictimAndNotifiesTheOthers) {
  Member member = member_with_stream({.event_slots = 1});
  member.open(2);
  member.watch(1, create("a"));
  member.put("a");
  EXPECT_FALSE(member.store.has_victims());
  member.put("a");
  EXPECT_TRUE(member.store.has_victims());
  member.read(1);
  member.watch(2, create("a"));

  member.put("a");

  EXPECT_EQ(brief(member.read(1)), "") << "revision 4 must not overtake the victim's revision 3";
  EXPECT_EQ(brief(member.read(2)), "PUT a@4");
}

TEST(WatchStore, AVictimBehindTheStoreBecomesUnsyncedOnRetryAndSyncedAfterASyncRound) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  member.put("a");
  member.put("b");  // raises the store's revision: the victim is behind by it
  member.read(1);

  EXPECT_TRUE(member.victims_round());

  EXPECT_EQ(place_of(member, 0), Place::Unsynced);
  const auto responses = member.read(1);
  EXPECT_EQ(brief(responses), "PUT a@3");
  EXPECT_EQ(responses.at(0).header.revision, 3);
  member.sync_round();
  EXPECT_EQ(place_of(member, 0), Place::Synced);
}

TEST(WatchStore, AVictimOfACutCatchUpBatchGoesOnWhereTheBatchEnded) {
  Member member = member_with_stream({.event_slots = 1, .revisions_per_batch = 2});
  for (int i = 0; i < 5; ++i) member.put("a");
  member.watch(1, create("a", 2));
  member.sync_round();
  member.sync_round();
  ASSERT_EQ(place_of(member, 0), Place::Victim);

  member.settle();

  EXPECT_EQ(brief(member.clients[1].responses()), "PUT a@2, PUT a@3, PUT a@4, PUT a@5, PUT a@6");
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, AVictimRoundServesEveryBatch) {
  Member member = member_with_stream({.event_slots = 1});
  member.open(2);
  member.watch(1, create("a"));
  member.watch(2, create("b"));
  for (const char* key : {"a", "a", "b", "b"}) member.put(key);
  member.read(2);

  EXPECT_TRUE(member.victims_round());

  EXPECT_EQ(place_of(member, 0), Place::Victim) << "its client has not read";
  EXPECT_EQ(brief(member.read(2)), "PUT b@5");
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, AVictimWithoutMissedWritesGoesStraightToSynced) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  member.put("a");
  member.read(1);

  member.victims_round();

  EXPECT_EQ(place_of(member, 0), Place::Synced);
}

TEST(WatchStore, AVictimWhoseChannelIsStillFullStaysAVictim) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  member.put("a");

  EXPECT_FALSE(member.victims_round());

  EXPECT_EQ(place_of(member, 0), Place::Victim);
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, AWriteDuringAVictimsRetryMovesItToUnsyncedAndLosesNoEvent) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  member.put("a");
  member.read(1);
  VictimRound round = member.store.take_victims();
  EXPECT_EQ(place_of(member, 0), Place::Moving);
  member.store.retry_one(round);

  member.put("a");
  member.store.settle(round, member.revision);

  EXPECT_EQ(place_of(member, 0), Place::Unsynced);
  member.settle();
  EXPECT_EQ(brief(member.clients[1].responses()), "PUT a@2, PUT a@3, PUT a@4");
}

TEST(WatchStore, CancelRemovesSyncedUnsyncedAndVictimWatchersButWaitsDuringARetry) {
  Member member = member_with_stream({.event_slots = 1});
  member.put("a");
  member.watch(1, create("a"));     // 0: to be a victim
  member.watch(1, create("b"));     // 1: synced
  member.watch(1, create("a", 1));  // 2: unsynced
  member.put("a");
  member.put("a");
  ASSERT_EQ(place_of(member, 0), Place::Victim);

  VictimRound round = member.store.take_victims();
  EXPECT_EQ(member.store.cancel({StreamId(1), 0}), Canceled::Busy);
  member.store.retry_one(round);
  member.store.put_back(round);

  for (WatchId id = 0; id < 3; ++id) {
    EXPECT_EQ(member.store.cancel({StreamId(1), id}), Canceled::Done) << id;
    EXPECT_EQ(member.store.cancel({StreamId(1), id}), Canceled::Unknown) << id;
  }
  EXPECT_FALSE(member.store.has_victims());
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, OneRoundGivesEachWatcherOnlyTheEventsThatItStillNeeds) {
  Member member = member_with_stream();
  member.open(2);
  for (const char* key : {"a", "b", "a", "a"}) member.put(key);
  member.watch(1, create("a", 4));
  member.watch(2, create_range("a", "c", 2));

  member.sync_round();
  EXPECT_EQ(violated(member), "");
  member.put("a");

  EXPECT_EQ(brief(member.read(1)), "PUT a@4, PUT a@5, PUT a@6");
  EXPECT_EQ(brief(member.read(2)), "PUT a@2, PUT b@3, PUT a@4, PUT a@5, PUT a@6");
}

TEST(WatchStore, CatchingUpMovesMinRevisionPastTheRoundsRevision) {
  for (const char* key : {"a", "without events"}) {
    Member member = member_with_stream();
    member.put("a");
    member.put("b");
    member.watch(1, create(key, 1));

    member.sync_round();

    EXPECT_EQ(min_revision_of(member, 0), 4) << "the round has read up to revision 3";
  }
}

TEST(WatchStore, CatchingUpIntoAFullChannelKeepsTheEventsInOneBatchOfVictims) {
  Member member = member_with_stream({.event_slots = 1});
  member.put("a");
  for (int i = 0; i < 3; ++i) member.watch(1, create("a", 1));

  member.sync_round();

  EXPECT_EQ(place_of(member, 2), Place::Victim);
  EXPECT_EQ(min_revision_of(member, 2), 3) << "revision 2 is kept for a retry";
  ASSERT_EQ(member.store.victims().size(), 1U);
  for (const auto& [key, entry] : member.store.victims()[0]) EXPECT_EQ(entry.events->size(), 1U);
  EXPECT_EQ(violated(member), "");
}

TEST(WatchStore, CatchingUpScansFromTheOldestRevisionThatAChosenWatcherNeeds) {
  Member member = member_with_stream();
  for (int i = 0; i < 5; ++i) member.put("a");
  for (const std::int64_t start : {5, 4, 2, 6}) member.watch(1, create("a", start));

  EXPECT_EQ(member.store.choose_unsynced(6, 3).min_revision, 4) << "2 is compacted";
}

TEST(WatchStore, CatchingUpSkipsAWatcherThatWasCanceledDuringTheRound) {
  Member member = member_with_stream();
  member.put("a");
  member.watch(1, create("a", 1));
  SyncRound round = member.choose();
  member.store.cancel({StreamId(1), 0});

  EXPECT_EQ(member.store.send_one(round).kind, SendKind::Gone);
}

TEST(WatchStore, ACatchUpBatchHoldsAtMostAThousandRevisionsAndTheCurrentOneInItsHeader) {
  Member member = member_with_stream();
  for (int i = 0; i < 1'500; ++i) member.put("a");
  member.watch(1, create("a", 1));

  member.sync_round();

  EXPECT_EQ(place_of(member, 0), Place::Unsynced);
  EXPECT_EQ(min_revision_of(member, 0), 1'002);
  const auto first = member.read(1);
  EXPECT_EQ(first.at(0).events.size(), 1'000U);
  EXPECT_EQ(first.at(0).header.revision, 1'501);
  member.sync_round();
  EXPECT_EQ(place_of(member, 0), Place::Synced);
  EXPECT_EQ(member.read(1).at(0).events.size(), 500U);
}

TEST(WatchStore, ACatchUpBatchNeverSplitsARevision) {
  Member member = member_with_stream({.revisions_per_batch = 2});
  for (int i = 0; i < 3; ++i) member.commit({{"a", "1"}, {"b", "1"}});
  member.watch(1, create_range("a", "c", 1));

  member.sync_round();

  EXPECT_EQ(brief(member.read(1)), "PUT a@2, PUT b@2, PUT a@3, PUT b@3");
}

TEST(WatchStore, ASyncRoundTakesAtMost512WatchersAndTheNextRoundTakesTheRest) {
  Member member = member_with_stream();
  member.put("a");
  for (int i = 0; i < 600; ++i) member.watch(1, create("b", 1));

  member.sync_round();
  EXPECT_EQ(member.store.unsynced().size(), 88U);
  member.sync_round();

  EXPECT_TRUE(member.store.unsynced().empty());
}

TEST(WatchStore, BlockedUnsyncedWatchersDoNotStarveTheOthers) {
  Member member = member_with_stream({.event_slots = 1, .watchers_per_sync = 2});
  member.open(2);
  for (int i = 0; i < 5; ++i) member.put("a");
  for (int i = 0; i < 4; ++i) member.watch(1, create("a", 1));
  member.watch(2, create("a", 5));
  member.history.compact(4);

  for (int i = 0; i < 3; ++i) member.sync_round();

  EXPECT_EQ(brief(member.read(2)), "PUT a@5, PUT a@6");
}

TEST(WatchStore, AWatcherWithoutEventsIsSyncedWithoutASend) {
  Member member = member_with_stream();
  member.put("a");
  member.watch(1, create("b", 1));

  SyncRound round = member.choose();
  const Sent sent = member.store.send_one(round);

  EXPECT_EQ(sent.kind, SendKind::NothingToSend);
  EXPECT_EQ(place_of(member, 0), Place::Synced);
  EXPECT_TRUE(member.read(1).empty());
}

TEST(WatchStore, AWatchFromACompactedRevisionIsCanceledOnce) {
  Member member = member_with_stream();
  for (int i = 0; i < 5; ++i) member.put("a");
  member.history.compact(4);
  member.watch(1, create("a", 3));

  member.sync_round();
  member.sync_round();

  const auto responses = member.read(1);
  ASSERT_EQ(responses.size(), 1U);
  EXPECT_TRUE(responses[0].canceled);
  EXPECT_EQ(responses[0].compact_revision, 4);
  EXPECT_EQ(responses[0].header.revision, 0);
  EXPECT_EQ(responses[0].cancel_reason, "");
  EXPECT_EQ(place_of(member, 0), Place::Compacted);
}

// from: etcd issue 17529
TEST(WatchStore, ACompactionNoticeThatFindsTheChannelFullIsSentInALaterRound) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  for (int i = 0; i < 3; ++i) member.put("b");
  member.history.compact(4);
  member.watch(1, create("b", 3));

  member.sync_round();
  EXPECT_EQ(place_of(member, 1), Place::Unsynced) << "its client has not been told yet";
  member.read(1);
  member.sync_round();

  EXPECT_EQ(member.read(1).at(0).compact_revision, 4);
}

TEST(WatchStore, TheCompactRevisionItselfCanStillBeWatched) {
  Member member = member_with_stream();
  for (int i = 0; i < 3; ++i) member.put("a");
  member.history.compact(3);
  member.watch(1, create("a", 3));

  member.settle();

  EXPECT_EQ(brief(member.clients[1].responses()), "PUT a@3, PUT a@4");
}

TEST(WatchStore, RestoringASnapshotMovesSyncedWatchersToUnsyncedWithoutDuplicateEvents) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.put("a");
  member.read(1);
  member.put_elsewhere("a");
  member.put_elsewhere("a");

  member.install_snapshot();
  EXPECT_EQ(place_of(member, 0), Place::Unsynced);
  EXPECT_TRUE(member.store.find({StreamId(1), 0})->restore);
  member.settle();

  EXPECT_EQ(brief(member.clients[1].responses()), "PUT a@2, PUT a@3, PUT a@4");
}

// from: etcd issue 20221
TEST(WatchStore, RestoringASnapshotGivesAWatchOfTheFutureNoEarlierEvents) {
  Member member = member_with_stream();
  member.watch(1, create("a", 5));
  member.put_elsewhere("a");

  member.install_snapshot();
  member.settle();
  EXPECT_EQ(violated(member), "");
  for (int i = 0; i < 3; ++i) member.put("a");

  EXPECT_EQ(brief(member.read(1)), "PUT a@5");
}

TEST(WatchStore, ProgressForAllNeedsEveryWatcherOfTheStreamInSync) {
  Member member = member_with_stream();
  member.open(2);
  member.put("a");
  EXPECT_FALSE(member.store.progress_all(StreamId(1), 2)) << "no watcher";
  member.watch(1, create("a"));
  member.watch(2, create("a", 1));  // another stream's does not count
  EXPECT_TRUE(member.store.progress_all(StreamId(1), 2));
  member.watch(1, create("a", 1));

  EXPECT_FALSE(member.store.progress_all(StreamId(1), 2));

  member.settle();
  EXPECT_TRUE(member.store.progress_all(StreamId(1), 2));
}

TEST(WatchStore, ProgressForAFutureWatchBeginsAtItsStartRevision) {
  Member member = member_with_stream();
  member.watch(1, create("a", 3));

  EXPECT_FALSE(member.store.progress({StreamId(1), 0}, 2));
  EXPECT_TRUE(member.store.progress({StreamId(1), 0}, 3));
}

TEST(WatchStore, AFutureWatchBlocksProgressForItsWholeStream) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.watch(1, create("a", 9));

  EXPECT_FALSE(member.store.progress_all(StreamId(1), member.revision));
  EXPECT_TRUE(member.store.progress({StreamId(1), 0}, member.revision));
}

TEST(WatchStore, AProgressNotificationIsDroppedOnAFullChannelAndTheWatcherStaysSynced) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");

  EXPECT_TRUE(member.store.progress({StreamId(1), 0}, member.revision));

  EXPECT_EQ(place_of(member, 0), Place::Synced);
  EXPECT_EQ(brief(member.read(1)), "PUT a@2");
}

TEST(WatchStore, AFullyFilteredBatchIsSilentAndStillRaisesMinRev) {
  Member member = member_with_stream();
  rpc::WatchCreateRequest request = create("a");
  request.filters = {rpc::WatchFilter::NoPut};
  member.watch(1, request);

  member.put("a");
  EXPECT_TRUE(member.read(1).empty());
  EXPECT_EQ(min_revision_of(member, 0), 3);
  member.del("a");

  EXPECT_EQ(brief(member.read(1)), "DELETE a@3");
}

TEST(WatchStore, AMismatchNamesItsReason) {
  Watcher watcher;
  watcher.key = Blob("a");
  watcher.range_end = Blob("c");
  watcher.min_revision = 12;
  watcher.no_delete = true;
  Event event;
  event.kv.key = Blob("b");
  event.kv.mod_revision = 10;

  EXPECT_EQ(explain_match(watcher, event).reason, "minRev 12 > 10");
  event.kv.mod_revision = 12;
  EXPECT_TRUE(explain_match(watcher, event).accepted());
  event.type = EventType::Delete;
  EXPECT_EQ(explain_match(watcher, event).reason, "the watch has the filter NODELETE");
  event.kv.key = Blob("c");
  EXPECT_EQ(explain_match(watcher, event).reason, "\"c\" is not in [\"a\", \"c\")");
}

TEST(WatchStore, ClosingAStreamCancelsItsWatchersAndWaitsForTheOneBeingRetried) {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.watch(1, create("b"));
  member.put("a");
  member.put("a");
  VictimRound round = member.store.take_victims();

  EXPECT_FALSE(member.store.close_stream(StreamId(1)));
  EXPECT_FALSE(member.store.watch(StreamId(1), create("c"), 3));
  member.store.retry_one(round);
  member.store.put_back(round);

  EXPECT_TRUE(member.store.close_stream(StreamId(1)));
  EXPECT_TRUE(member.store.watchers().empty());
  EXPECT_TRUE(member.store.streams().empty());
}

TEST(WatchStore, ARejectedEventIsTracedWithTheWatchersMinRevAndTheEventRevision) {
  Member member = member_with_stream();
  member.watch(1, create("a", 5));
  std::vector<GuardRecord> records;

  const auto events = member.history.commit({{"a", "1"}});
  const ConditionTrace trace(&records);
  member.store.begin_notify(2, events);

  ASSERT_EQ(records.size(), 1U);
  EXPECT_FALSE(records[0].held);
  EXPECT_EQ(records[0].facts[2],
            (std::pair<std::string, std::int64_t>("watcher->min_revision", 5)));
  EXPECT_EQ(records[0].facts[3], (std::pair<std::string, std::int64_t>("revision", 2)));
}

TEST(WatchStore, ACopyGivenTheSameStepsStaysEqual) {
  Member member = member_with_stream({.event_slots = 2});
  for (int i = 0; i < 5; ++i) member.watch(1, create("a", i));
  Member copy = member;
  EXPECT_EQ(copy.store, member.store);

  for (Member* each : {&member, &copy}) {
    each->put("a");
    each->sync_round();
    each->victims_round();
  }

  EXPECT_EQ(copy.store, member.store);
  EXPECT_EQ(digest_of(copy.store), digest_of(member.store));
  copy.put("a");
  EXPECT_NE(digest_of(copy.store), digest_of(member.store));
}

}  // namespace
}  // namespace orrery::watch
