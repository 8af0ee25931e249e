// Tests calls and connections without a socket, using byte buffers and a fake clock.
#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/transport/grpc_status.h"
#include "serve/transport/json_connection.h"
#include "serve/transport/websocket_connection.h"
#include "tests/tools/serve/server_fixture.h"

namespace orrery::net {
namespace {

// What calls share, and what they have asked for.
struct CallContext {
  explicit CallContext(const GrpcOptions& options = {}) {
    state.options = options;
    state.to = &mailbox;
  }

  Mailbox<Incoming> mailbox;
  GrpcServerState state;
};

Bytes put_message(std::string_view value) {
  rpc::PutRequest put;
  put.key = Blob("a");
  put.value = Blob(value);
  return testing::message(rpc::encode(put));
}

TEST(GrpcCall, AnOversizedRequestIsRefusedEvenIfItArrivesAtOnce) {
  CallContext peer_context({.max_request_bytes = 1'000});
  GrpcCall call(peer_context.state, {});
  call.header(":method", "POST");
  call.header(":path", "/etcdserverpb.KV/Put");
  call.header("content-type", "application/grpc");
  call.begin(std::chrono::steady_clock::now());

  call.receive(put_message(std::string(600'000, 'x')));

  ASSERT_NE(call.ending(), nullptr);
  EXPECT_EQ(call.ending()->code, 8) << "ResourceExhausted";
  EXPECT_FALSE(peer_context.mailbox.has_items());
}

// A watch is told why it ends behind its events; a call that went well has nothing to explain.
TEST(GrpcConnection, OnlyAnErrorHasAGrpcMessageTrailer) {
  testing::ServerFixture fixture;
  testing::Http2Client client(fixture.connect());
  const auto good = client.ask("/etcdserverpb.KV/Put", put_message("1"));
  const auto bad = client.ask("/etcdserverpb.KV/Put", put_message("2"));
  fixture.exchange(client);
  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 2U);

  fixture.answer(requests[0].call_id, "all");
  fixture.server().deliver({.call_id = requests[1].call_id,
                            .message = Bytes("a part"),
                            .error = fail(Errc::NoLeader).error()});
  fixture.server().flush();
  fixture.exchange(client);

  EXPECT_EQ(client.received(good).headers.at("grpc-status"), "0");
  EXPECT_FALSE(client.received(good).headers.contains("grpc-message"));
  EXPECT_EQ(client.received(bad).bytes, testing::message("a part"));
  EXPECT_EQ(client.received(bad).headers.at("grpc-message"), "etcdserver: no leader");
}

TEST(JsonConnection, TheIdleTimeoutCountsFromTheLastBytes) {
  using std::chrono::seconds;
  CallContext peer_context;
  JsonConnection connection(peer_context.state, 1, 1);
  const HostTime begin = std::chrono::steady_clock::now();

  EXPECT_TRUE(connection.receive("POST /v3/kv/put HTTP/1.1\r\n", begin));
  EXPECT_FALSE(connection.has_timed_out(begin + seconds(1)));
  EXPECT_TRUE(connection.receive("Host: door\r\n", begin + seconds(9)));

  EXPECT_FALSE(connection.has_timed_out(begin + seconds(12)));
  EXPECT_TRUE(connection.has_timed_out(begin + seconds(20)));
}

// As each browser sends it.
std::string masked_frame(std::string_view payload) {
  constexpr std::string_view kMask = "\x37\xfa\x21\x3d";
  std::string out = "\x81";
  out += static_cast<char>(0x80U | payload.size());
  out += kMask;
  for (std::size_t i = 0; i < payload.size(); ++i) {
    out += static_cast<char>(payload[i] ^ kMask[i % kMask.size()]);
  }
  return out;
}

TEST(WebSocketConnection, AMaskedFrameIsUnmaskedAndDecodedAsARequest) {
  CallContext peer_context;
  WebSocketConnection connection(peer_context.state, 1, 1, false);
  const HostTime now = std::chrono::steady_clock::now();
  EXPECT_TRUE(connection.receive(
      "GET /v3/kv/put HTTP/1.1\r\nHost: door\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
      now));

  EXPECT_TRUE(connection.receive(masked_frame(R"({"key":"Zm9v"})"), now));

  const auto come = peer_context.mailbox.take(Nanos(0));
  ASSERT_EQ(come.size(), 1U);
  const auto& request = get<RpcRequest>(get<RpcEvent>(come[0]));
  EXPECT_EQ(get<rpc::PutRequest>(request.request).key, Blob("foo"));
}

}  // namespace
}  // namespace orrery::net
