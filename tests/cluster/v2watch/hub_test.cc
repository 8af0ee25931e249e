// Tests that each long poll is answered once, with the right event.
#include <gtest/gtest.h>

#include "base/text.h"
#include "v2watch/watcher_hub.h"

namespace orrery::v2watch {
namespace {

mvccpb::Event created_at(std::int64_t revision, std::string_view key) {
  mvccpb::Event out;
  out.kv.key = Blob(key);
  out.kv.value = Blob("v");
  out.kv.create_revision = revision;
  out.kv.mod_revision = revision;
  return out;
}

V2WatchRequest watch_request(std::uint64_t poll, std::string_view key, std::int64_t index = 0,
                             bool recursive = false) {
  return {
      .poll = poll, .verb = V2Verb::Wait, .key = Blob(key), .recursive = recursive, .index = index};
}

std::vector<std::uint64_t> answered(const std::vector<PollAnswer>& answers) {
  std::vector<std::uint64_t> out;
  out.reserve(answers.size());
  for (const auto& [poll_key, answer] : answers) out.push_back(poll_key.poll);
  return out;
}

TEST(Hub, AnswersEachPollOnce) {
  Hub hub;
  EXPECT_FALSE(hub.poll({1, 1}, watch_request(1, "a"), 1));

  EXPECT_EQ(answered(hub.notify({created_at(2, "a")})), std::vector<std::uint64_t>{1});

  EXPECT_TRUE(hub.notify({created_at(3, "a")}).empty());
  EXPECT_TRUE(hub.waiting().empty());
  EXPECT_EQ(hub.poll({1, 1}, watch_request(1, "a", 3), 3)->event->index, 3);
}

TEST(Hub, AnEventAnswersPollsOnItsKeyAndRecursivePollsOnItsAncestors) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "a/b/c"), 1);
  hub.poll({1, 2}, watch_request(2, "a/b", 0, true), 1);
  hub.poll({1, 3}, watch_request(3, "a/", 0, true), 1);
  hub.poll({1, 4}, watch_request(4, "", 0, true), 1);
  hub.poll({1, 5}, watch_request(5, "a/b"), 1);
  hub.poll({1, 6}, watch_request(6, "a/bc", 0, true), 1);
  hub.poll({1, 7}, watch_request(7, "a/x", 0, true), 1);

  EXPECT_EQ(answered(hub.notify({created_at(2, "a/b/c")})),
            (std::vector<std::uint64_t>{1, 2, 3, 4}));
  EXPECT_EQ(hub.waiting().size(), 3U);
}

TEST(Hub, APollForAFutureIndexIgnoresEarlierEvents) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "a", 4), 1);

  EXPECT_TRUE(hub.notify({created_at(2, "a"), created_at(3, "a")}).empty());
  EXPECT_EQ(answered(hub.notify({created_at(4, "a")})), std::vector<std::uint64_t>{1});
}

TEST(Hub, ReportsThatTheIndexWasCleared) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "other"), 1);
  for (std::int64_t revision = 2; revision <= 1'002; ++revision)
    hub.notify({created_at(revision, "a")});

  const auto answer = hub.poll({1, 2}, watch_request(2, "a", 2), 1'002);

  ASSERT_TRUE(answer);
  EXPECT_EQ(
      body_text(*answer),
      "{\"errorCode\":401,\"message\":\"The event in requested index is outdated and cleared\","
      "\"cause\":\"the requested history has been cleared [3/2]\",\"index\":1002}");
  EXPECT_EQ(hub.counters().cleared, 1U);
}

TEST(Hub, KeepsNoEventHistoryBeforeTheFirstPoll) {
  Hub hub;
  EXPECT_TRUE(hub.notify({created_at(2, "a")}).empty());
  EXPECT_FALSE(hub.open());

  EXPECT_TRUE(hub.poll({1, 1}, watch_request(1, "a", 2), 2)->cleared);
}

TEST(Hub, ANewPollReplacesTheConnectionsEarlierOne) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "a"), 1);
  hub.poll({1, 1}, watch_request(1, "b"), 1);

  EXPECT_TRUE(hub.notify({created_at(2, "a")}).empty());
  EXPECT_EQ(answered(hub.notify({created_at(3, "b")})), std::vector<std::uint64_t>{1});
}

TEST(Hub, APollWithoutAnIndexGetsOnlyNewEvents) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "a"), 1);
  hub.notify({created_at(2, "a")});

  EXPECT_FALSE(hub.poll({1, 1}, watch_request(1, "a"), 2));
  EXPECT_EQ(answered(hub.notify({created_at(3, "a")})), std::vector<std::uint64_t>{1});
}

TEST(Hub, CountsRequestsAnswersAndLookups) {
  Hub hub;
  hub.poll({1, 1}, watch_request(1, "a"), 1);
  hub.poll({1, 2}, watch_request(2, "b"), 1);
  hub.notify({created_at(2, "a")});
  hub.poll({1, 1}, watch_request(1, "a", 2), 2);
  hub.poll({1, 3}, watch_request(3, "a", 1), 2);

  EXPECT_EQ(hub.counters(), (HubCounters{.requests = 4, .answers = 3, .cleared = 1, .asked = 1}));
}

TEST(V2Messages, ADeleteEventIsEncodedWithoutAValue) {
  V2WatchResponse answer{.poll = 1, .etcd_index = 7, .event = {}, .cleared = {}, .nodes = {}};
  answer.event =
      OldEvent{.deleted = true, .key = Blob("hello"), .value = {}, .index = 7, .created_index = 0};

  EXPECT_EQ(body_text(answer),
            "{\"action\":\"delete\",\"node\":{\"key\":\"/hello\",\"modifiedIndex\":7}}");
}

TEST(V2Messages, AreFormattedAsHttp) {
  const std::string request = http_text(watch_request(1, "hello", 7, true));
  EXPECT_TRUE(
      request.starts_with("GET /v2/keys/hello?wait=true&recursive=true&waitIndex=7 HTTP/1.1\r\n"));
  V2WatchResponse answer{.poll = 1, .etcd_index = 7, .event = {}, .cleared = {}, .nodes = {}};
  answer.event = OldEvent{.deleted = false,
                          .key = Blob("hello"),
                          .value = Blob("a\"b"),
                          .index = 7,
                          .created_index = 2};
  EXPECT_TRUE(http_text(answer).ends_with(
      "{\"action\":\"set\",\"node\":{\"key\":\"/hello\",\"value\":\"a\\\"b\",\"modifiedIndex\":7,"
      "\"createdIndex\":2}}\n"));
}

TEST(V2Messages, ARecursiveGetAndItsNodeListAreRenderedAsHttp) {
  V2WatchRequest read{.poll = 1, .verb = V2Verb::Read, .key = {}, .recursive = true, .index = 5};
  EXPECT_TRUE(http_text(read).starts_with("GET /v2/keys/?recursive=true HTTP/1.1\r\n"));
  read.verb = V2Verb::Close;
  EXPECT_EQ(http_text(read), "");

  V2WatchResponse answer{.poll = 1, .etcd_index = 7, .event = {}, .cleared = {}, .nodes = {}};
  answer.nodes = {created_at(2, "a").kv, created_at(3, "b").kv};
  const std::string body =
      "{\"action\":\"get\",\"node\":{\"dir\":true,\"nodes\":["
      "{\"key\":\"/a\",\"value\":\"v\",\"modifiedIndex\":2,\"createdIndex\":2},"
      "{\"key\":\"/b\",\"value\":\"v\",\"modifiedIndex\":3,\"createdIndex\":3}]}}";
  EXPECT_EQ(http_text(answer),
            text("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nX-Etcd-Index: 7\r\n"
                 "Content-Length: {}\r\n\r\n{}\n",
                 body.size() + 1, body));

  answer.cleared = Cleared{.asked = 1, .start = 2};
  EXPECT_TRUE(http_text(answer).starts_with("HTTP/1.1 400 Bad Request\r\n"));
}

}  // namespace
}  // namespace orrery::v2watch
