// Tests the rules that the pages of labs/projects/watch state and that the other files leave open. A stage's tests call
// no function of a later stage.
#include <vector>

#include <gtest/gtest.h>

#include "member.h"

namespace orrery::watch {
namespace {

constexpr StreamId kStream(1);
constexpr WatcherKey kFirst{kStream, 0};
constexpr WatcherKey kOther{kStream, 1};

rpc::WatchCreateRequest filtered(rpc::WatchFilter filter, std::int64_t start = 0) {
  rpc::WatchCreateRequest out = create("a", start);
  out.filters = {filter};
  return out;
}

// Before stage 3, nothing else fills a channel.
WatchStream& stream_of(Member& member) {
  return const_cast<WatchStream&>(*member.store.streams().find(kStream));  // NOLINT
}

// Watcher 0 of the key "a" becomes a victim at revision 3, while revision 2 fills the channel.
Member with_victim() {
  Member member = member_with_stream({.event_slots = 1});
  member.watch(1, create("a"));
  member.put("a");
  member.put("a");
  return member;
}

// Watchers 0 and 1 begin at revision 2, and the history at revision 3.
Member with_compacted_watchers(WatchLimits limits = {}) {
  Member member = member_with_stream(limits);
  member.put("a");
  member.put("a");
  member.history.compact(3);
  member.watch(1, create("a", 2));
  member.watch(1, create("a", 2));
  return member;
}

TEST(WatchStage1, AGroupDoesNotHaveAWatcherOfAKeyThatNobodyWatches) {
  EXPECT_FALSE(WatcherGroup().has(kFirst, {.key = Blob("a")}));
  EXPECT_FALSE(WatcherGroup().has(kFirst, {.key = Blob("a"), .range_end = Blob("c")}));
}

TEST(WatchStage2, AStreamHasAChannelOfTheStoresSizeThatReceiveEmpties) {
  Member member = member_with_stream({.event_slots = 3});
  EXPECT_EQ(stream_of(member).events.slots(), 3U);
  EXPECT_FALSE(member.store.has_event(kStream));
  EXPECT_FALSE(member.store.receive(kStream));

  stream_of(member).events.push({.watch_id = 7});

  EXPECT_TRUE(member.store.has_event(kStream));
  EXPECT_EQ(member.store.receive(kStream).value().watch_id, 7);
  EXPECT_FALSE(member.store.has_event(kStream));
  EXPECT_FALSE(member.store.has_event(StreamId(9)));
  EXPECT_FALSE(member.store.receive(StreamId(9)));
}

TEST(WatchStage2, AWatcherHasItsRequestsStartRevisionAndFilters) {
  Member member = member_with_stream();
  member.watch(1, filtered(rpc::WatchFilter::NoPut, 5));
  member.watch(1, filtered(rpc::WatchFilter::NoDelete));

  EXPECT_EQ(member.store.find(kFirst)->start_revision, 5);
  EXPECT_TRUE(member.store.find(kFirst)->no_put);
  EXPECT_FALSE(member.store.find(kFirst)->no_delete);
  EXPECT_FALSE(member.store.find(kOther)->no_put);
  EXPECT_TRUE(member.store.find(kOther)->no_delete);
}

TEST(WatchStage2, AClosedOrUnknownStreamAndAnIdInUseAreInvalidArguments) {
  Member member = member_with_stream();
  rpc::WatchCreateRequest request = create("a");
  request.watch_id = 5;
  const auto refusal = [&](StreamId stream) {
    const Result<WatchId> id = member.store.watch(stream, request, 1);
    return !id && id.error().code == Errc::InvalidArgument ? id.error().detail : "another result";
  };
  ASSERT_TRUE(member.store.watch(kStream, request, 1));

  EXPECT_EQ(refusal(kStream), "mvcc: duplicate watch ID provided on the WatchStream");
  EXPECT_EQ(refusal(StreamId(9)), "mvcc: watcher range is empty");
  request.watch_id = 6;
  stream_of(member).closed = true;
  EXPECT_EQ(refusal(kStream), "mvcc: watcher range is empty");
}

TEST(WatchStage3, EachFilterLeavesOutItsOwnEvents) {
  Member member = member_with_stream();
  member.watch(1, filtered(rpc::WatchFilter::NoPut));
  member.watch(1, filtered(rpc::WatchFilter::NoDelete));

  NotifyPlan put = member.begin(member.history.commit({{"a", "v"}}));
  EXPECT_EQ(member.store.notify_one(put).kind, SendKind::AllFiltered);
  EXPECT_EQ(member.store.notify_one(put).kind, SendKind::Delivered);
  NotifyPlan erase = member.begin(member.history.commit({{"a", std::nullopt}}));
  EXPECT_EQ(member.store.notify_one(erase).kind, SendKind::Delivered);
  EXPECT_EQ(member.store.notify_one(erase).kind, SendKind::AllFiltered);

  EXPECT_EQ(brief(member.read(1)), "PUT a@2, DELETE a@3");
}

TEST(WatchStage3, ASendIsGoneIfItsWatcherIsNoLongerSynced) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  NotifyPlan plan = member.begin(member.history.commit({{"a", "v"}}));
  member.store.cancel(kFirst);
  stream_of(member).next_id = 0;
  member.watch(1, create("a", 1));

  EXPECT_EQ(member.store.notify_one(plan).kind, SendKind::Gone);
  EXPECT_FALSE(member.store.has_event(kStream));
}

TEST(WatchStage3, CancelTakesAVictimOutOfItsBatch) {
  Member member = with_victim();
  ASSERT_TRUE(member.store.has_victims());

  EXPECT_EQ(member.store.cancel(kFirst), Canceled::Done);

  EXPECT_FALSE(member.store.has_victims());
  EXPECT_EQ(sentences(violations(member.store, member.revision)), "");
}

TEST(WatchStage4, ARoundGivesEachWatcherItsOwnEventsWithItsFilters) {
  Member member = member_with_stream();
  member.put("a");
  member.del("a");
  member.watch(1, create("quiet", 2));
  member.watch(1, filtered(rpc::WatchFilter::NoPut, 2));

  SyncRound round = member.choose();

  EXPECT_EQ(member.store.send_one(round), (Sent{kFirst, SendKind::NothingToSend}));
  EXPECT_EQ(member.store.send_one(round), (Sent{kOther, SendKind::Delivered}));
  EXPECT_EQ(brief(member.read(1)), "DELETE a@3");
}

TEST(WatchStage4, ANoticeComesFirstAndNamesItsWatcherOrWaitsForRoom) {
  Member member = with_compacted_watchers({.event_slots = 1});
  member.store.cancel(kFirst);
  member.watch(1, create("a", 2));
  member.watch(1, create("quiet", 3));

  SyncRound round = member.choose();

  EXPECT_EQ(member.store.send_one(round), (Sent{kOther, SendKind::NoticeSent}));
  EXPECT_EQ(member.store.send_one(round), (Sent{{kStream, 2}, SendKind::NoticeDeferred}));
  EXPECT_EQ(member.store.send_one(round), (Sent{{kStream, 3}, SendKind::NothingToSend}));
  EXPECT_EQ(member.store.receive(kStream), (WatchBatch{.watch_id = 1, .compact_revision = 3}));
}

TEST(WatchStage4, ANoticeOrASendIsGoneIfItsWatcherIsGoneOrNoLongerUnsynced) {
  Member member = with_compacted_watchers();
  member.watch(1, create("a", 3));
  SyncRound round = member.choose();
  for (const WatchId id : {0, 1, 2}) member.store.cancel({kStream, id});
  stream_of(member).next_id = 1;
  member.watch(1, create("a"));
  member.watch(1, create("a"));

  for (const WatchId id : {0, 1, 2}) {
    EXPECT_EQ(member.store.send_one(round), (Sent{{kStream, id}, SendKind::Gone}));
  }
  EXPECT_FALSE(member.store.has_event(kStream));
}

TEST(WatchStage4, ARoundsGroupHasOnlyTheWatchersThatItTook) {
  Member member = member_with_stream({.watchers_per_sync = 1});
  member.watch(1, create("a", 1));
  member.watch(1, create("a", 1));

  EXPECT_EQ(member.choose().group.size(), 1U);
}

TEST(WatchStage4, MinRevisionNeverFalls) {
  Member member = member_with_stream();
  member.put("a");
  member.watch(1, create("quiet", 2));
  SyncRound round = member.choose();
  member.store.cancel(kFirst);
  stream_of(member).next_id = 0;
  member.revision = 9;
  member.watch(1, create("quiet", 9));

  member.store.send_one(round);

  EXPECT_EQ(member.store.find(kFirst)->min_revision, 9);
}

TEST(WatchStage5, ARetryAppliesTheWatchersFilters) {
  Member member = member_with_stream({.event_slots = 1});
  rpc::WatchCreateRequest request = create_range("a", "c");
  request.filters = {rpc::WatchFilter::NoDelete};
  member.watch(1, request);
  member.put("a");
  member.commit({{"a", std::nullopt}, {"b", "v"}});
  member.read(1);

  member.victims_round();

  EXPECT_EQ(brief(member.read(1)), "PUT b@3");
}

TEST(WatchStage5, ABatchIsSettledBeforeTheNextOneBegins) {
  Member member = with_victim();
  member.watch(1, create("a"));
  member.put("a");
  member.read(1);
  VictimRound round = member.store.take_victims();

  EXPECT_EQ(member.store.retry_one(round), (Sent{kFirst, SendKind::Delivered}));
  ASSERT_TRUE(round.has_settle());
  member.store.settle(round, member.revision);
  ASSERT_TRUE(round.has_retry());
  EXPECT_EQ(member.store.retry_one(round), (Sent{kOther, SendKind::ChannelFull}));
}

TEST(WatchStage5, PuttingBackKeepsTheVictimsThatWritesHaveMadeMeanwhile) {
  Member member = with_victim();
  member.watch(1, create("a"));
  VictimRound round = member.store.take_victims();
  member.put("a");
  member.store.retry_one(round);

  member.store.put_back(round);

  EXPECT_TRUE(round.done());
  EXPECT_EQ(member.store.victims().size(), 2U);
  EXPECT_EQ(sentences(violations(member.store, member.revision)), "");
}

TEST(WatchStage5, AStreamWithABusyWatcherStaysUntilItIsClosedAgain) {
  Member member = with_victim();
  VictimRound round = member.store.take_victims();

  EXPECT_EQ(member.store.cancel(kFirst), Canceled::Busy);
  ASSERT_FALSE(member.store.close_stream(kStream));
  EXPECT_TRUE(stream_of(member).closed);
  member.store.retry_one(round);
  member.store.put_back(round);
  EXPECT_TRUE(member.store.close_stream(kStream));
}

TEST(WatchStage6, ANotificationHasTheWatchersIdAndTheStoresRevision) {
  Member member = member_with_stream({.event_slots = 2});
  member.watch(1, create("a"));
  member.watch(1, create("a"));

  EXPECT_FALSE(member.store.progress({kStream, 9}, 4));
  EXPECT_TRUE(member.store.progress(kOther, 4));
  EXPECT_TRUE(member.store.progress_all(kStream, 5));
  EXPECT_TRUE(member.store.progress_all(kStream, 6)) << "the channel is full, so it is dropped";

  EXPECT_EQ(member.store.receive(kStream), (WatchBatch{.watch_id = 1, .revision = 4}));
  EXPECT_EQ(member.store.receive(kStream),
            (WatchBatch{.watch_id = kInvalidWatchId, .revision = 5}));
  EXPECT_FALSE(member.store.has_event(kStream));
}

TEST(WatchStage6, AVictimAMovingWatcherAndACompactedOneGetNoProgress) {
  Member victim = with_victim();
  Member moving = with_victim();
  moving.store.take_victims();
  Member compacted = with_compacted_watchers();
  compacted.sync_round();

  for (Member* member : {&victim, &moving, &compacted}) {
    SCOPED_TRACE(to_text(member->store.find(kFirst)->place));
    while (member->store.receive(kStream)) {
    }
    EXPECT_FALSE(member->store.progress(kFirst, member->revision));
    EXPECT_FALSE(member->store.progress_all(kStream, member->revision));
    EXPECT_FALSE(member->store.has_event(kStream));
  }
}

TEST(WatchStage7, TheRestoreFlagLastsUntilTheWatchersSend) {
  Member member = member_with_stream({.revisions_per_batch = 1});
  member.watch(1, create("a"));
  member.put_elsewhere("a");
  member.put_elsewhere("a");
  member.install_snapshot();
  EXPECT_TRUE(member.store.find(kFirst)->restore);

  member.sync_round();

  EXPECT_EQ(member.store.find(kFirst)->place, Place::Unsynced);
  EXPECT_FALSE(member.store.find(kFirst)->restore);
}

TEST(WatchStage7, TheRestoreFlagEndsWhenANoticeCancelsTheWatcher) {
  Member member = member_with_stream();
  member.watch(1, create("a"));
  member.put_elsewhere("a");
  member.put_elsewhere("a");
  member.history.compact(3);
  member.install_snapshot();

  member.sync_round();

  EXPECT_EQ(member.store.find(kFirst)->place, Place::Compacted);
  EXPECT_FALSE(member.store.find(kFirst)->restore);
}

}  // namespace
}  // namespace orrery::watch
