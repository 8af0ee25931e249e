// Checks a student's function that catches up an unsynced watcher from the store's history.
#include <array>
#include <utility>

#include "base/text.h"
#include "course/function_grader/task.h"
#include "watch/store.h"

namespace orrery::course::function_grader {

namespace {

using watch::Place;
using watch::StreamId;
using watch::WatchBatch;
using watch::Watcher;
using watch::WatcherKey;
using watch::WatchStore;

constexpr StreamId kStream{1};
constexpr std::int64_t kNow = 6;  // the store's revision; key a was put at 2, 3, 4, 5 and 6

std::vector<watch::Event> events_from(std::int64_t first) {
  std::vector<watch::Event> out;
  for (std::int64_t at = first; at <= kNow; ++at) {
    watch::Event event;
    event.kv.key = Blob("a");
    event.kv.mod_revision = at;
    out.push_back(event);
  }
  return out;
}

// A member whose clients watch key a, each from a revision on.
class WatchFixture {
 public:
  explicit WatchFixture(watch::WatchLimits limits = {}) : store(limits) {
    store.open_stream(kStream);
  }

  WatcherKey add(std::int64_t from, std::string_view key = "a") {
    rpc::WatchCreateRequest request;
    request.key = Blob(key);
    request.start_revision = from;
    return {kStream, store.watch(kStream, request, kNow).value_or(-1)};
  }

  // All events of key a are puts.
  WatcherKey add_without_puts(std::int64_t from) {
    rpc::WatchCreateRequest request;
    request.key = Blob("a");
    request.start_revision = from;
    request.filters = {rpc::WatchFilter::NoPut};
    return {kStream, store.watch(kStream, request, kNow).value_or(-1)};
  }

  watch::SyncRound round() {
    watch::SyncRound out = store.choose_unsynced(kNow, -1);
    if (!out.done()) store.give_events(out, events_from(out.min_revision));
    return out;
  }

  // Calls it only as often as the lane would, so that a function that never finishes cannot loop forever.
  void catch_up() {
    for (int i = 0; i < 10 && !store.unsynced().empty(); ++i) {
      watch::SyncRound now = round();
      for (int sends = 0; sends < 10 && !now.done(); ++sends) store.send_one(now);
    }
  }

  // The revisions of all events that wait to be sent to the client.
  std::string pending_revisions() {
    std::string out;
    while (const auto batch = store.receive(kStream)) {
      for (const watch::Event& event : *batch->events) {
        out += text("{}{}", out.empty() ? "" : ", ", event.kv.mod_revision);
      }
    }
    return out.empty() ? "nothing" : out;
  }

  // Lets the client read, and runs the member's loops until they are idle. Returns what the watcher has received.
  std::string read_to_the_end(WatcherKey watcher_key) {
    std::vector<std::string> out;
    for (int i = 0; i < 12; ++i) {
      catch_up();
      while (const auto batch = store.receive(kStream)) {
        if (batch->watch_id != watcher_key.id) continue;
        for (const watch::Event& event : *batch->events)
          out.push_back(std::to_string(event.kv.mod_revision));
      }
      retry_victims();
    }
    return out.empty() ? "nothing" : joined(out, ", ");
  }

  WatchStore store;

 private:
  void retry_victims() {
    for (watch::VictimRound round = store.take_victims(); !round.done();) {
      if (round.has_retry()) {
        store.retry_one(round);
      } else if (round.has_settle()) {
        store.settle(round, kNow);
      } else {
        store.put_back(round);
      }
    }
  }
};

// Serves the round's next watcher.
std::string result_mismatch(WatchStore& store, watch::SyncRound& round, watch::SendKind right,
                            std::string_view situation) {
  if (round.done()) return "The function removed more than one watcher from the round.";
  const watch::Sent expected{round.sends.front().who, right};
  const watch::Sent sent = store.send_one(round);
  if (sent == expected) return "";
  if (sent.kind == right) return text("{}. The function returned another watcher.", situation);
  return text(R"({}. Expected the result "{}", but the function returned "{}" (requirement {}).)",
              situation, to_text(right), to_text(sent.kind),
              right == watch::SendKind::Gone ? 1 : 6);
}

std::string delivery_results() {
  WatchFixture fixture({.event_slots = 1});
  fixture.add(5, "b");
  fixture.add(5);
  fixture.add(5);
  watch::SyncRound round = fixture.round();
  using enum watch::SendKind;
  for (const auto& [kind, situation] : {std::pair{NothingToSend, "A watcher has missed no event"},
                                        {Delivered, "A watcher's events fit in the channel"},
                                        {ChannelFull, "A watcher's channel is full"}}) {
    std::string failure = result_mismatch(fixture.store, round, kind, situation);
    if (!failure.empty()) return failure;
  }
  return "";
}

std::string missed_events() {
  WatchFixture fixture;
  fixture.add(3);
  fixture.catch_up();
  const std::string delivered = fixture.pending_revisions();
  if (delivered == "3, 4, 5, 6") return delivery_results();
  return text(
      "A watcher watches key a from revision 3, and the key was written at revisions 2 to 6. "
      "Expected the watcher to receive revisions 3, 4, 5, 6, but it received {}.",
      delivered);
}

std::string filtered_result_and_revision() {
  WatchFixture fixture;
  fixture.add_without_puts(3);
  fixture.add(3);
  watch::SyncRound round = fixture.round();
  std::string failure = result_mismatch(fixture.store, round, watch::SendKind::AllFiltered,
                                        "A watcher's filter leaves none of its events");
  if (!failure.empty() || round.done()) return failure;
  fixture.store.send_one(round);
  const auto batch = fixture.store.receive(kStream);
  if (!batch || batch->revision == kNow) return "";
  return text("Expected the events to be delivered with the round's revision, 6, but it was {}.",
              batch->revision);
}

std::string sync_mismatch(const WatchFixture& fixture, WatcherKey watcher_key,
                          std::string_view missed) {
  const Watcher& watcher = *fixture.store.find(watcher_key);
  if (watcher.place == Place::Synced && watcher.min_revision == kNow + 1) return "";
  return text(
      "A watcher that has missed {} is served at revision 6. Expected it to be synced, with "
      "min_revision 7, but it is {}, with min_revision {}.",
      missed, to_text(watcher.place), watcher.min_revision);
}

std::string in_sync_on(std::string_view key, std::string_view missed) {
  WatchFixture fixture;
  const WatcherKey watcher_key = fixture.add(3, key);
  fixture.catch_up();
  return sync_mismatch(fixture, watcher_key, missed);
}

std::string in_sync_without_the_last_revision() {
  WatchFixture fixture;
  const WatcherKey filtered = fixture.add_without_puts(3);
  const WatcherKey plain = fixture.add(3);
  watch::SyncRound round = fixture.store.choose_unsynced(kNow, -1);
  fixture.store.give_events(round, {events_from(3).front()});
  for (int sends = 0; sends < 2 && !round.done(); ++sends) fixture.store.send_one(round);
  const std::string failure = sync_mismatch(fixture, plain, "only an event at revision 3");
  return failure.empty() ? sync_mismatch(fixture, filtered, "only an event that it filters out")
                         : failure;
}

std::string in_sync() {
  const std::string failure = in_sync_on("a", "four events");
  return failure.empty() ? in_sync_on("b", "no event") : failure;
}

std::string cut_batch() {
  WatchFixture fixture({.revisions_per_batch = 2});
  fixture.add(2);
  fixture.catch_up();
  const std::string delivered = fixture.pending_revisions();
  if (delivered == "2, 3, 4, 5, 6") return "";
  return text(
      "A batch of events is limited to two revisions. Expected the watcher to receive revisions 2 "
      "to 6, but it received {}.",
      delivered);
}

// Only what the client receives counts, so the watcher may become a victim or stay unsynced.
std::string full_channel() {
  for (const std::uint64_t batch : {1'000U, 2U}) {
    WatchFixture fixture({.event_slots = 1, .revisions_per_batch = batch});
    fixture.add(6);
    const WatcherKey second = fixture.add(2);
    const std::string received = fixture.read_to_the_end(second);
    if (received == "2, 3, 4, 5, 6") continue;
    return text(
        "A watcher's channel was full when {} to be sent. Once its client read again, expected it "
        "to receive revisions 2 to 6, each once, but it received {}. Check the min_revision and "
        "the pending events that it is left with.",
        batch == 2 ? "a partial batch, revisions 2 and 3, was" : "revisions 2 to 6 were", received);
  }
  return "";
}

// Restoring a snapshot resynchronizes every watcher, including those that start at a future revision.
std::string future_watcher() {
  WatchFixture fixture;
  const WatcherKey watcher_key = fixture.add(10);
  fixture.store.restore();
  fixture.catch_up();
  const Watcher& watcher = *fixture.store.find(watcher_key);
  if (watcher.min_revision == 10) return "";
  return text(
      "A watcher starts at revision 10 and the store is at 6. Expected it to keep waiting for "
      "revision 10, but it waits for revision {}.",
      watcher.min_revision);
}

// The starter code handles this, and a solution must keep that line.
std::string compacted_watcher() {
  WatchFixture fixture;
  fixture.add(3);
  watch::SyncRound round = fixture.store.choose_unsynced(kNow, 5);
  if (fixture.store.send_one(round).kind == watch::SendKind::NoticeSent) return "";
  return "A watcher's history was compacted. Expected send_notice() to cancel it, as in the "
         "starter "
         "code.";
}

// A round can list a watcher that an earlier round has served in the meantime.
std::string served_watcher() {
  WatchFixture fixture;
  fixture.add(3);
  watch::SyncRound late = fixture.round();
  watch::SyncRound early = late;
  fixture.store.send_one(early);
  if (!fixture.store.unsynced().empty()) return "";  // that costs another point
  return result_mismatch(fixture.store, late, watch::SendKind::Gone,
                         "A watcher of the round is no longer unsynced");
}

std::string watcher_that_got_a_notice() {
  WatchFixture fixture;
  fixture.add(3);
  watch::SyncRound late = fixture.round();
  watch::SyncRound early = fixture.store.choose_unsynced(kNow, 5);
  fixture.store.send_one(early);
  return result_mismatch(fixture.store, late, watch::SendKind::Gone,
                         "A watcher of the round has been told that its history is compacted");
}

std::string gone_watcher() {
  WatchFixture fixture;
  const WatcherKey first = fixture.add(3);
  fixture.add(4);
  watch::SyncRound round = fixture.round();
  (void)fixture.store.cancel(first);
  std::string failure = result_mismatch(fixture.store, round, watch::SendKind::Gone,
                                        "A watcher of the round was canceled");
  if (!failure.empty()) return failure;
  for (int i = 0; i < 10 && !round.done(); ++i) fixture.store.send_one(round);
  const std::string delivered = fixture.pending_revisions();
  if (round.done() && delivered == "4, 5, 6") {
    failure = served_watcher();
    return failure.empty() ? compacted_watcher() : failure;
  }
  return text(
      "The first of two watchers was canceled. Expected the second watcher to receive revisions 4, "
      "5, 6, but it received {}.",
      delivered);
}

constexpr std::string_view kPast = R"(cluster 1
until leader != none within 5s
put a 1
mark begin
watch a --rev=2 --name w1 --require-leader=false
settle
put a 2
settle
expect w1.revisions == [2, 3]
)";

// A batch holds a thousand revisions.
constexpr std::string_view kLongPast = R"(cluster 1
until leader != none within 5s
repeat 1001 put a % &
run 300ms
mark begin
watch a --rev=2 --name w1 --require-leader=false
run 200ms
expect w1.revision == 1002
)";

// w1's reader is paused and w2 shares its channel, so the channel is full when w2's turn comes.
constexpr std::string_view kFullChannel = R"(cluster 1
until leader != none within 5s
put b 1
as c2: watch a --name w1 --window=200 --frame=100
hold n1 sync-watchers
as c2: watch b --rev=2 --name w2 --with w1
pause w1
repeat 150 put a %
run 300ms
mark begin
release n1 sync-watchers
run 110ms
expect w2.pool == victim
)";

// n3 receives a snapshot from n1 and resynchronizes its watchers. w1 has already received an event for key a.
constexpr std::string_view kNewStore =
    R"(cluster 3 --snapshot-count=10 --snapshot-catchup-entries=2 --election-timeout 500ms
run 50ms
campaign n1
until leader == n1 within 2s
put a 1 --via n1
settle
watch a --rev=2 --endpoints=n3 --name w1 --require-leader=false
run 200ms
partition n1 n2 | n3
repeat 20 put b % --via n1 &
run 50ms
heal
until n3.applied == n1.applied within 10s
mark begin
run 200ms
expect w1.revisions == [2]
)";

// The same, but w1 starts at a future revision.
constexpr std::string_view kFuture =
    R"(cluster 3 --snapshot-count=10 --snapshot-catchup-entries=2 --election-timeout 500ms
run 50ms
campaign n1
until leader == n1 within 2s
settle
watch a --rev=100 --endpoints=n3 --name w1 --require-leader=false
partition n1 n2 | n3
repeat 20 put b % --via n1 &
run 50ms
heal
until n3.applied == n1.applied within 10s
run 200ms
mark begin
put a 1 --via n1
settle
expect w1.events == 0
)";

}  // namespace

std::span<const GradedPoint> catch_up_points() {
  static const std::array checks{
      GradedPoint{.rule = "A watcher hears of what it has missed",
                  .says = "Deliver the watcher's events, if there are any, and return the result "
                          "(requirements 2 and 6)",
                  .cases = missed_events,
                  .story = kPast,
                  .added = {7, filtered_result_and_revision}},
      GradedPoint{.rule = "Who has heard of everything waits for the next revision",
                  .says = "The watcher is then synced up to round.current_revision (requirement 3)",
                  .cases = in_sync,
                  .story = kNewStore,
                  .added = {7, in_sync_without_the_last_revision}},
      GradedPoint{.rule = "Of a batch that was cut the rest follows",
                  .says = "After a partial batch, the watcher stays unsynced for the next round "
                          "(requirement 3)",
                  .cases = cut_batch,
                  .story = kLongPast,
                  .has_long_story = true},
      GradedPoint{.rule = "Whose channel is full loses nothing",
                  .says = "If the channel is full, no event is lost or repeated (requirement 5)",
                  .cases = full_channel,
                  .story = kFullChannel},
      GradedPoint{
          .rule = "Who begins later keeps its beginning",
          .says =
              "A watcher that starts at a future revision keeps its min_revision (requirement 4)",
          .cases = future_watcher,
          .story = kFuture},
      GradedPoint{
          .rule = "Who has gone is passed over",
          .says =
              "A watcher that no longer exists or is no longer unsynced is skipped (requirement 1)",
          .cases = gone_watcher,
          .story = kPast,
          .added = {7, watcher_that_got_a_notice}},
      GradedPoint{.rule = "A client that watches from the past hears of each change once",
                  .says = "A client that watches from a past revision receives each event once",
                  .story = kPast},
      random_schedules(),
  };
  return checks;
}

}  // namespace orrery::course::function_grader
