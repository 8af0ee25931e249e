// Tests the gRPC server over socket pairs, with responses supplied by the test.
#include <atomic>
#include <thread>

#include <gtest/gtest.h>

#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/transport/grpc_server.h"
#include "tests/tools/serve/server_fixture.h"

namespace orrery::net {
namespace {

using std::chrono::milliseconds;
using testing::Http2Client;
using testing::message;
using testing::ReceivedResponse;
using testing::ServerFixture;

constexpr std::string_view kPut = "/etcdserverpb.KV/Put";
constexpr std::string_view kWatch = "/etcdserverpb.Watch/Watch";
constexpr std::string_view kKeepAlive = "/etcdserverpb.Lease/LeaseKeepAlive";

std::string put_bytes(std::string_view key = "a") {
  rpc::PutRequest put;
  put.key = Blob(key);
  return message(rpc::encode(put));
}

std::string watch_bytes() {
  rpc::WatchCreateRequest watch;
  watch.key = Blob("a");
  return message(rpc::encode(rpc::WatchRequest(watch)));
}

std::string status_of_call(const ReceivedResponse& response) {
  const auto found = response.headers.find("grpc-status");
  return found == response.headers.end() ? "none" : found->second;
}

TEST(ServerConnection, AUnaryCallIsDecodedAndAnsweredWithOneMessageAndAnOkStatus) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call = client.ask(std::string(kPut), put_bytes("k"), false, {{"token", "t.1"}});
  fixture.exchange(client);
  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 1U);
  EXPECT_EQ(requests[0].caller.token, "t.1");
  EXPECT_EQ(get<rpc::PutRequest>(requests[0].request).key, Blob("k"));
  fixture.answer(requests[0].call_id, "xyz");
  fixture.exchange(client);
  EXPECT_EQ(client.received(call).bytes, message("xyz"));
  EXPECT_EQ(status_of_call(client.received(call)), "0");
  EXPECT_TRUE(client.received(call).is_over);
  EXPECT_TRUE(fixture.events<RpcCancelled>().empty());
}

// etcdctl's client, whose endpoint has a scheme (`endpoint hashkv --cluster` gives it some), names its server so.
TEST(ServerConnection, TheAuthorityHeaderMayIncludeAUrlScheme) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call =
      client.ask(std::string(kPut), put_bytes(), false, {{":authority", "http://127.0.0.1:2379"}});
  fixture.exchange(client);
  EXPECT_EQ(fixture.events<RpcRequest>().size(), 1U);
  EXPECT_EQ(client.received(call).reset, 0U);
}

TEST(ServerConnection, ARequestSplitIntoManyFramesIsReassembled) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call = client.ask(std::string(kPut), put_bytes(std::string(300'000, 'k')));
  fixture.exchange(client);
  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 1U);
  EXPECT_EQ(get<rpc::PutRequest>(requests[0].request).key.size(), 300'000U);
  EXPECT_FALSE(client.received(call).is_over);
}

TEST(ServerConnection, AMalformedOrUnsupportedRequestGetsItsHttpOrGrpcErrorStatus) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto unknown_method = client.ask("/etcdserverpb.KV/Nothing", put_bytes());
  const auto get = client.ask(std::string(kPut), put_bytes(), false, {}, "GET");
  const auto json = client.ask(std::string(kPut), put_bytes(), false, {}, "POST", "text/json");
  const auto empty = client.ask(std::string(kPut), "");
  const auto packed =
      client.ask(std::string(kPut), message("zz", '\1'), false, {{"grpc-encoding", "gzip"}});
  const auto broken = client.ask(std::string(kPut), message("\xff\xff\xff"));
  fixture.exchange(client);
  EXPECT_EQ(status_of_call(client.received(unknown_method)), "12");
  EXPECT_EQ(client.received(unknown_method).headers.at("grpc-message"),
            "unknown method Nothing for service etcdserverpb.KV");
  EXPECT_EQ(client.received(get).headers.at(":status"), "405");
  EXPECT_EQ(client.received(json).headers.at(":status"), "415");
  EXPECT_EQ(status_of_call(client.received(empty)), "13");
  EXPECT_EQ(status_of_call(client.received(packed)), "12");
  EXPECT_EQ(status_of_call(client.received(broken)), "13");
  EXPECT_TRUE(fixture.incoming.empty());
}

// The message's header is enough to refuse it, without waiting for the rest.
TEST(ServerConnection, AnOversizedMessageIsRefusedFromItsLengthPrefix) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const std::string head{'\0', '\x40', '\0', '\0', '\0'};
  const auto call = client.ask(std::string(kPut), head, true);
  fixture.exchange(client);
  EXPECT_EQ(status_of_call(client.received(call)), "8");
  EXPECT_EQ(client.received(call).headers.at("grpc-message"),
            "grpc: received message larger than max (1073741824 vs. 2097152)");
}

TEST(ServerConnection, InvalidHttp2ClosesOnlyItsOwnConnection) {
  ServerFixture fixture;
  Http2Client bad(fixture.connect());
  Http2Client good(fixture.connect());
  fixture.exchange(bad);
  bad.send_raw(std::string(200, '\xff'));
  fixture.exchange(bad);
  EXPECT_TRUE(bad.is_closed || !bad.goodbye.empty());
  (void)good.ask(std::string(kPut), put_bytes());
  fixture.exchange(good);
  EXPECT_EQ(fixture.events<RpcRequest>().size(), 1U);
}

TEST(ServerConnection, AnExpiredDeadlineEndsTheCallAndEmitsACancellationEvent) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call = client.ask(std::string(kPut), put_bytes(), false, {{"grpc-timeout", "2S"}});
  fixture.exchange(client);
  ASSERT_EQ(fixture.events<RpcRequest>().size(), 1U);
  std::this_thread::sleep_for(milliseconds(2'020));
  fixture.exchange(client);
  EXPECT_EQ(status_of_call(client.received(call)), "14");
  const auto gone = fixture.events<RpcCancelled>();
  ASSERT_EQ(gone.size(), 1U);
  EXPECT_EQ(gone[0].call_id, fixture.events<RpcRequest>()[0].call_id);
}

// Told "deadline exceeded" before its own clock has come so far, clientv3 3.4 tries once more: a put would happen
// twice.
TEST(ServerConnection, AWriteThatMissesItsDeadlineGetsAnErrorThatClientsDoNotRetry) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto put = client.ask(std::string(kPut), put_bytes(), false, {{"grpc-timeout", "2S"}});
  const auto get =
      client.ask("/etcdserverpb.KV/Range", message("\n\1a"), false, {{"grpc-timeout", "2S"}});
  fixture.exchange(client);
  std::this_thread::sleep_for(milliseconds(2'020));
  fixture.exchange(client);
  EXPECT_EQ(client.received(put).headers.at("grpc-message"), "etcdserver: request timed out");
  EXPECT_EQ(client.received(get).headers.at("grpc-message"), "context deadline exceeded");
}

TEST(ServerConnection, ARequestPastItsDeadlineIsNotAdmitted) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call = client.ask(std::string(kPut), put_bytes(), false, {{"grpc-timeout", "0n"}});
  fixture.exchange(client);
  EXPECT_TRUE(fixture.incoming.empty());
  EXPECT_EQ(status_of_call(client.received(call)), "14");
  EXPECT_TRUE(client.received(call).is_over);
}

TEST(ServerConnection, ADisconnectCancelsEachOpenCall) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  for (int i = 0; i < 5; ++i) (void)client.ask(std::string(kPut), put_bytes());
  const auto cancelled = client.ask(std::string(kPut), put_bytes());
  fixture.exchange(client);
  ASSERT_EQ(fixture.events<RpcRequest>().size(), 6U);
  client.reset(cancelled);
  fixture.exchange(client);
  EXPECT_EQ(fixture.events<RpcCancelled>().size(), 1U);
  client.hang_up();
  Http2Client other(fixture.connect());
  fixture.exchange(other);
  EXPECT_EQ(fixture.events<RpcCancelled>().size(), 6U);
  EXPECT_EQ(fixture.server().metrics(1).handled.begin()->second, 6U);
}

TEST(ServerConnection, TheStreamLimitIsAdvertised) {
  ServerFixture fixture({.max_concurrent_streams = 2});
  Http2Client client(fixture.connect());
  fixture.exchange(client);
  EXPECT_EQ(client.setting(NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS), 2U);
  for (int i = 0; i < 5; ++i) (void)client.ask(std::string(kPut), put_bytes());
  fixture.exchange(client);
  // The client keeps back what the server would refuse.
  EXPECT_EQ(fixture.events<RpcRequest>().size(), 2U);
}

// Before it knows the limit a client may ask for more: those are refused.
TEST(ServerConnection, StreamsBeyondTheLimitAreRefused) {
  ServerFixture fixture({.max_concurrent_streams = 2});
  Http2Client client(fixture.connect());
  std::vector<std::int32_t> calls;
  calls.reserve(5);
  for (int i = 0; i < 5; ++i) calls.push_back(client.ask(std::string(kPut), put_bytes()));
  fixture.exchange(client);
  EXPECT_EQ(fixture.events<RpcRequest>().size(), 2U);
  EXPECT_EQ(client.received(calls[4]).reset, static_cast<std::uint32_t>(NGHTTP2_REFUSED_STREAM));
}

// A restarting informer or a busy proxy leaves many canceled streams behind.
TEST(ServerConnection, AClientThatCancelsThousandsOfStreamsIsStillServed) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  for (int i = 0; i < 3'000; ++i) {
    client.reset(client.ask("/etcdserverpb.Watch/Watch", message(""), true));
    if (i % 100 == 0) fixture.exchange(client);
  }
  fixture.exchange(client);

  const std::int32_t last = client.ask("/grpc.health.v1.Health/Check", message(""));
  fixture.exchange(client);

  EXPECT_FALSE(client.is_closed);
  EXPECT_EQ(client.received(last).headers.at("grpc-status"), "0");
}

TEST(ServerConnection, AClientThatPingsTooOftenIsDisconnected) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  for (int i = 0; i < 3; ++i) client.ping();
  fixture.exchange(client);
  EXPECT_EQ(client.goodbye, "");
  client.ping();
  fixture.exchange(client);
  EXPECT_EQ(client.goodbye, "too_many_pings");
  EXPECT_TRUE(client.is_closed);
}

TEST(ServerConnection, PingsThatRespectTheMinimumIntervalAreAllowedDuringACall) {
  ServerFixture fixture({.keepalive_min_time = std::chrono::nanoseconds(1)});
  Http2Client client(fixture.connect());
  (void)client.ask(std::string(kWatch), watch_bytes(), true);
  for (int i = 0; i < 10; ++i) {
    client.ping();
    fixture.exchange(client);
  }
  EXPECT_EQ(client.goodbye, "");
  EXPECT_FALSE(client.is_closed);
}

TEST(ServerConnection, AClientThatDoesNotAnswerAPingIsDisconnected) {
  ServerFixture fixture(
      {.keepalive_interval = milliseconds(1), .keepalive_timeout = milliseconds(1)});
  const int silent = fixture.connect();
  std::string received;
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(5);
  bool is_closed = false;
  while (!is_closed && std::chrono::steady_clock::now() < end) {
    fixture.server().poll(seconds(1));
    std::array<char, 4096> buffer{};
    const ssize_t size = ::recv(silent, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size > 0) received.append(buffer.data(), static_cast<std::size_t>(size));
    is_closed = size == 0;
  }
  EXPECT_TRUE(is_closed);
  const std::string ping_frame{'\0', '\0', '\x08', '\x06', '\0'};
  EXPECT_NE(received.find(ping_frame), std::string::npos);
  ::close(silent);
}

// Nothing is credited to the world for what the reader has not made room for.
TEST(ServerConnection, ASlowReaderCausesBackpressure) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  const auto call = client.ask(std::string(kWatch), watch_bytes(), true);
  fixture.exchange(client);
  const CallId call_id = fixture.events<RpcWatchRequest>().at(0).call_id;
  constexpr int kMessages = 200;
  for (int i = 0; i < kMessages; ++i) fixture.answer(call_id, std::string(10'000, 'e'), false);
  for (Incoming& item : fixture.mailbox().take(Nanos(0))) fixture.incoming.push_back(item);
  const auto taken = [&] {
    std::uint64_t sum = 0;
    for (const RpcBytesRead& one : fixture.events<RpcBytesRead>()) sum += one.bytes;
    return sum;
  };
  // The window that every connection begins with.
  EXPECT_LE(taken(), 65'535U);
  for (int i = 0; i < 50; ++i) fixture.exchange(client);
  EXPECT_EQ(client.received(call).bytes.size(), kMessages * 10'005U);
  EXPECT_GE(taken(), kMessages * 10'005U - 16'384);
}

// A keepalive stream that asks and does not read is asked no more.
TEST(ServerConnection, AKeepAliveStreamHasOneRequestInFlight) {
  ServerFixture fixture;
  Http2Client client(fixture.connect());
  std::string many;
  for (int i = 0; i < 100; ++i) {
    many += message("\x08\x07");  // of lease 7
  }
  const auto call = client.ask(std::string(kKeepAlive), many);
  fixture.exchange(client);
  std::size_t answered = 0;
  for (; answered < 100; ++answered) {
    const auto requests = fixture.events<RpcRequest>();
    ASSERT_EQ(requests.size(), answered + 1);
    fixture.answer(requests.back().call_id, "ok");
    fixture.exchange(client);
  }
  EXPECT_EQ(status_of_call(client.received(call)), "0");
  EXPECT_EQ(client.received(call).bytes.size(), 100U * message("ok").size());
}

TEST(ServerConnection, ACertificatesNameIsTheUserAndCannotBeForgedWithAToken) {
  ServerFixture fixture;
  Http2Client client(fixture.connect("alice"));
  Http2Client liar(fixture.connect());
  (void)client.ask(std::string(kPut), put_bytes());
  fixture.exchange(client);
  const std::string word = fixture.events<RpcRequest>().at(0).caller.token;
  EXPECT_FALSE(word.empty());
  (void)liar.ask(std::string(kPut), put_bytes(), false, {{"token", word}});
  fixture.exchange(liar);
  EXPECT_EQ(fixture.events<RpcRequest>().at(1).caller.token, "nobody");
}

class ManyWatchers : public ::testing::Test {
 protected:
  static constexpr std::size_t kWatchers = 24;

  ManyWatchers() {
    for (std::size_t i = 0; i < kWatchers; ++i) {
      watchers.push_back(std::make_unique<Http2Client>(fixture.connect()));
      streams.push_back(watchers.back()->ask(std::string(kWatch), watch_bytes(), true));
      fixture.exchange(*watchers.back());
    }
  }

  void broadcast(const Bytes& event) {
    for (const RpcWatchRequest& watch : fixture.events<RpcWatchRequest>()) {
      RpcResponse response{
          .call_id = watch.call_id, .message = event, .error = {}, .is_last = false};
      response.may_wait = true;
      fixture.server().deliver(response);
    }
    sent += message(event);
  }

  const std::string& received_by(std::size_t i) { return watchers[i]->received(streams[i]).bytes; }

  ServerFixture fixture;
  std::vector<std::unique_ptr<Http2Client>> watchers;
  std::vector<std::int32_t> streams;
  std::string sent;
};

TEST_F(ManyWatchers, GetTheirEventsWithoutFurtherPollsAndDoNotDelayAResponse) {
  Http2Client putter(fixture.connect());
  const auto put = putter.ask(std::string(kPut), put_bytes());
  fixture.exchange(putter);

  broadcast("1");
  fixture.server().deliver({.call_id = fixture.events<RpcRequest>().at(0).call_id,
                            .message = Bytes("done"),
                            .error = {}});
  fixture.server().flush_answers();

  (void)putter.read(milliseconds(0));
  EXPECT_TRUE(putter.received(put).is_over);
  for (std::size_t i = 0; i < kWatchers; ++i) {
    for (int tries = 0; tries < 1'000 && received_by(i).empty(); ++tries) {
      (void)watchers[i]->read(milliseconds(10));
    }
    ASSERT_EQ(received_by(i), sent) << i;
  }
}

// The events exceed the flow-control window, so both threads write to each connection.
TEST_F(ManyWatchers, GetEveryEventInOrderWhileOthersHangUp) {
  constexpr std::size_t kLeaving = 8;
  for (std::size_t event = 0; event < 200; ++event) {
    broadcast(std::to_string(event) + std::string(event % 50 == 49 ? 100'000 : 10, 'v'));
    fixture.server().flush_answers();
    if (event % 5 == 0 && event / 5 < kLeaving) watchers[event / 5]->hang_up();
    fixture.server().poll(Nanos(0));
  }

  for (std::size_t i = kLeaving; i < kWatchers; ++i) {
    for (int tries = 0; tries < 10'000 && received_by(i).size() < sent.size(); ++tries) {
      fixture.server().poll(Nanos(0));
      (void)watchers[i]->read(milliseconds(1));
    }
    ASSERT_TRUE(received_by(i) == sent) << i << " has " << received_by(i).size() << " bytes";
  }
}

// For the thread sanitizer: one thread reads, one answers, one opens and closes connections, and callers vanish.
TEST(ServerConnection, ConcurrentCallsAreAnsweredWhileOtherClientsDisconnect) {
  ServerFixture fixture;
  std::atomic<bool> over = false;
  std::thread reader([&] {
    while (!over) fixture.server().poll(millis(5));
  });
  std::thread owner([&] {
    while (!over) {
      for (const Incoming& item : fixture.mailbox().take(millis(5))) {
        const auto* event = get_if<RpcEvent>(&item);
        const auto* request = event == nullptr ? nullptr : get_if<RpcRequest>(event);
        if (request == nullptr) continue;
        fixture.server().deliver(
            {.call_id = request->call_id, .message = Bytes("ok"), .error = {}});
        fixture.server().flush();
      }
      (void)fixture.server().metrics(1);
      fixture.server().end_leaderless(1);
    }
  });
  std::atomic<int> answered = 0;
  std::vector<std::thread> callers;
  callers.reserve(4);
  for (int caller = 0; caller < 4; ++caller) {
    callers.emplace_back([&] {
      for (int i = 0; i < 20; ++i) {
        Http2Client client(fixture.connect());
        const auto call = client.ask(std::string(kPut), put_bytes());
        if (i % 4 == 3) continue;  // vanishes
        while (!client.received(call).is_over && client.read(std::chrono::seconds(10))) {
        }
        if (status_of_call(client.received(call)) == "0") ++answered;
      }
    });
  }
  for (std::thread& caller : callers) caller.join();
  fixture.server().fail_calls({.code = Errc::Unavailable, .detail = "the API server was moved"});
  over = true;
  fixture.server().wake();
  reader.join();
  owner.join();
  EXPECT_EQ(answered, 4 * 15);
  fixture.server().close(1);
}

}  // namespace
}  // namespace orrery::net
