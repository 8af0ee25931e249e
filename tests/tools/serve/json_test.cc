// Tests the translation between JSON over HTTP/1 and gRPC calls and responses.
#include <chrono>
#include <optional>
#include <thread>

#include <gmock/gmock.h>

#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/api/protocol_detection.h"
#include "serve/transport/json_messages.h"
#include "serve/transport/json_values.h"
#include "tests/tools/serve/server_fixture.h"

namespace orrery::net {
namespace {

using ::testing::ElementsAre;
using testing::ServerFixture;

// A client of HTTP/1 at a server whose world is the test's.
class JsonClient {
 public:
  explicit JsonClient(ServerFixture& fixture) : fixture_(fixture) {
    std::array<int, 2> ends{};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
    fixture.server().adopt_json(ends[0], 1);
    socket_ = ends[1];
  }
  JsonClient(const JsonClient&) = delete;
  JsonClient& operator=(const JsonClient&) = delete;
  ~JsonClient() { ::close(socket_); }

  void say(const std::string& data) {
    EXPECT_EQ(::send(socket_, data.data(), data.size(), MSG_NOSIGNAL),
              static_cast<ssize_t>(data.size()));
    wait();
  }

  void wait() {
    for (int round = 0; round < 3; ++round) fixture_.server().poll(Nanos(0));
    for (Incoming& item : fixture_.mailbox().take(Nanos(0))) {
      fixture_.incoming.push_back(std::move(item));
    }
  }

  void post(const std::string& path, const std::string& body, const std::string& headers = "") {
    say("POST " + path + " HTTP/1.1\r\nHost: door\r\n" + headers +
        "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body);
  }

  // All that has been answered so far.
  const std::string& received() {
    fixture_.server().poll(Nanos(0));
    std::array<char, 65'536> bytes{};
    for (;;) {
      const ssize_t size = ::recv(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT);
      is_over = size == 0;
      if (size <= 0) return received_;
      received_.append(bytes.data(), static_cast<std::size_t>(size));
    }
  }

  std::string body() {
    const std::string& all = received();
    const std::size_t end = all.find("\r\n\r\n");
    return end == std::string::npos ? "" : all.substr(end + 4);
  }

  bool is_over = false;

 private:
  ServerFixture& fixture_;
  int socket_ = -1;
  std::string received_;
};

TEST(Protocol, IsDetectedFromTheFirstBytes) {
  EXPECT_EQ(protocol_of("PRI * HTTP/2.0"), Protocol::Grpc);
  EXPECT_EQ(protocol_of("POST /v3/kv/put"), Protocol::Json);
  EXPECT_EQ(protocol_of("GET /version"), Protocol::Pages);
  EXPECT_EQ(protocol_of("\x16\x03\x01"), Protocol::Tls);
  for (const char* little : {"", "P", "PR", "POS"})
    EXPECT_EQ(protocol_of(little), Protocol::Unknown);
}

TEST(JsonValues, AStreamIsSplitAtMatchingBracesIgnoringBracesInStrings) {
  const std::string data = R"( {"a":"}","b":[{"c":"\""}]} {"next")";
  for (const std::size_t size : {data.size(), std::size_t{1}}) {
    JsonValues values;
    std::vector<std::string> found;
    for (std::size_t at = 0; at < data.size(); at += size) {
      values.add(std::string_view(data).substr(at, size));
      const auto value = values.next();
      ASSERT_TRUE(value);
      if (*value) found.emplace_back(**value);
    }
    ASSERT_TRUE(values.next());
    EXPECT_THAT(found, ElementsAre(R"({"a":"}","b":[{"c":"\""}]})")) << "in pieces of " << size;
    EXPECT_TRUE(values.has_begun_one());
    EXPECT_EQ(values.size(), 7U);
  }
}

TEST(JsonValues, WhitespaceIsSkippedAndInputThatIsNotAnObjectIsRejected) {
  JsonValues values;
  values.add(" \n");
  EXPECT_EQ(*values.next(), std::nullopt);
  EXPECT_FALSE(values.has_begun_one());
  values.add("xx");
  const auto bad = values.next();
  ASSERT_FALSE(bad);
  EXPECT_EQ(bad.error().detail, "invalid character 'x' looking for beginning of value");
}

TEST(Json, TheAvailableGatewayPathsDependOnTheEtcdRelease) {
  using server::Version;
  EXPECT_EQ(find_json_method("/v3/kv/put", Version::V3_4)->path, "/etcdserverpb.KV/Put");
  EXPECT_TRUE(find_json_method("/v3beta/kv/put", Version::V3_4));
  EXPECT_TRUE(find_json_method("/v3beta/kv/put", Version::V3_6));
  EXPECT_FALSE(find_json_method("/v3/auth/status", Version::V3_4));
  EXPECT_TRUE(find_json_method("/v3/auth/status", Version::V3_6));
  EXPECT_FALSE(find_json_method("/v3/kv/nothing", Version::V3_6));
}

TEST(Json, AJsonPutIsDecodedIntoAnRpcAndItsResponseIsEncodedAsJson) {
  ServerFixture fixture;
  JsonClient client(fixture);

  client.post("/v3/kv/put", R"({"key":"Zm9v","value":"YmFy","lease":"7","nobody knows":1})",
              "Authorization: a.token\r\n");

  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 1U);
  const auto& put = get<rpc::PutRequest>(requests[0].request);
  EXPECT_EQ(put.key.view(), "foo");
  EXPECT_EQ(put.value.view(), "bar");
  EXPECT_EQ(put.lease, LeaseId(7));
  EXPECT_EQ(requests[0].caller.token, "a.token");

  rpc::PutResponse response;
  response.header.revision = 5;
  fixture.answer(requests[0].call_id, rpc::encode_response(rpc::Response(response)));
  EXPECT_TRUE(client.received().starts_with("HTTP/1.1 200 OK\r\n")) << client.received();
  EXPECT_EQ(client.body(), R"({"header":{"revision":"5"}})");
  EXPECT_TRUE(client.is_over);
}

TEST(Json, AnErrorHasItsHttpStatusAndMessage) {
  ServerFixture fixture({.version = server::Version::V3_4});
  JsonClient client(fixture);
  client.post("/v3/kv/range", "");
  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 1U) << "an empty body is an empty message";

  fixture.server().deliver({.call_id = requests[0].call_id,
                            .message = {},
                            .error = fail(Errc::EmptyKey).error(),
                            .is_last = true});
  fixture.server().flush();

  EXPECT_TRUE(client.received().starts_with("HTTP/1.1 400 Bad Request\r\n")) << client.received();
  EXPECT_EQ(client.body(), R"({"error":"etcdserver: key is not provided",)"
                           R"("message":"etcdserver: key is not provided","code":3})");
}

TEST(Json, AWatchIsAStreamOfResults) {
  ServerFixture fixture;
  JsonClient client(fixture);
  client.say(
      "POST /v3/watch HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"
      "12\r\n{\"create_request\":\r\n");
  EXPECT_TRUE(fixture.incoming.empty());
  client.say("10\r\n{\"key\":\"Zm9v\"}}{\r\n");
  const auto requests = fixture.events<RpcWatchRequest>();
  ASSERT_EQ(requests.size(), 1U);

  rpc::WatchResponse response;
  response.created = true;
  fixture.answer(requests[0].call_id, rpc::encode(response), false);

  EXPECT_TRUE(client.body().ends_with("{\"result\":{\"header\":{},\"created\":true}}\n\r\n"))
      << client.body();
  EXPECT_FALSE(client.is_over);
}

TEST(Json, AStreamIsReadNoFasterThanItIsAnswered) {
  ServerFixture fixture({.max_request_bytes = 1'000});
  JsonClient client(fixture);
  client.say("POST /v3/lease/keepalive HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
  client.say("10\r\n{\"ID\":1}{\"ID\":2}\r\n0\r\n\r\n");
  for (const std::size_t expected_count : {1U, 2U}) {
    const auto requests = fixture.events<RpcRequest>();
    ASSERT_EQ(requests.size(), expected_count);
    fixture.answer(requests.back().call_id, rpc::encode_response({rpc::LeaseKeepAliveResponse()}));
    client.wait();
  }
  EXPECT_TRUE(client.body().ends_with("\r\n0\r\n\r\n")) << client.body();
}

TEST(Json, InvalidInputEndsAStreamAfterItsPendingResponses) {
  std::string much;
  for (int i = 0; i < 8; ++i) much += "200\r\n" + std::string(512, ' ') + "\r\n";
  for (const std::string& rest : {std::string("1\r\nx\r\n"), std::string("x\r\n"), much}) {
    ServerFixture fixture({.max_request_bytes = 1'000});
    JsonClient client(fixture);
    client.say("POST /v3/lease/keepalive HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    client.say("8\r\n{\"ID\":1}\r\n" + rest);
    const auto requests = fixture.events<RpcRequest>();
    ASSERT_EQ(requests.size(), 1U);
    EXPECT_EQ(client.received(), "");
    fixture.answer(requests[0].call_id, rpc::encode_response({rpc::LeaseKeepAliveResponse()}));
    client.wait();
    EXPECT_TRUE(client.body().ends_with("}}\n\r\n0\r\n\r\n")) << client.body();
    EXPECT_TRUE(client.is_over);
  }
}

// gRPC's callers may give names that are no UTF-8. etcd's gateway shows a mark for such a byte; libprotobuf, nothing.
TEST(Json, InvalidUtf8InANameIsDropped) {
  ServerFixture fixture;
  JsonClient client(fixture);
  client.post("/v3/auth/role/list", "{}");
  const auto requests = fixture.events<RpcRequest>();
  ASSERT_EQ(requests.size(), 1U);
  fixture.answer(
      requests[0].call_id,
      rpc::encode_response({rpc::AuthRoleListResponse{.header = {}, .roles = {"a\xff"}}}));
  EXPECT_EQ(client.body(), "{\"header\":{},\"roles\":[\"a\"]}");
}

TEST(Json, AllClientsShareOneStreamLimit) {
  GrpcOptions options;
  options.max_concurrent_streams = 1;
  ServerFixture fixture(options);
  std::optional<JsonClient> watcher(std::in_place, fixture);
  watcher->post("/v3/watch", R"({"create_request":{"key":"Zm9v"}})");
  ASSERT_EQ(fixture.events<RpcWatchRequest>().size(), 1U);

  JsonClient reader(fixture);
  reader.post("/v3/kv/range", R"({"key":"Zm9v"})");
  EXPECT_TRUE(fixture.events<RpcRequest>().empty());

  watcher.reset();
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(10);
  while (fixture.events<RpcRequest>().empty() && std::chrono::steady_clock::now() < until) {
    reader.say("");
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  EXPECT_EQ(fixture.events<RpcRequest>().size(), 1U);
}

TEST(Json, AMalformedRequestIsRefused) {
  struct Case {
    const char* path;
    const char* body;
    const char* status;
  };
  for (const Case& one :
       {Case{"/v3/kv/nothing", "{}", "404"}, Case{"/nothing", "{}", "404"},
        Case{"/v3/kv/put", "xx", "400"}, Case{"/v3/kv/put", R"({"key":"Zm9v)", "400"},
        Case{"/v3/kv/put", R"({"key":"!!"})", "400"}, Case{"/v3/kv/put", R"({"lease":"x"})", "400"},
        Case{"/v3/watch", R"({"create_re)", "400"},
        Case{"/v3/watch", R"({"create_request":"x"})", "400"}}) {
    ServerFixture fixture;
    JsonClient client(fixture);
    client.post(one.path, one.body);
    EXPECT_TRUE(client.received().starts_with(std::string("HTTP/1.1 ") + one.status))
        << one.path << " " << one.body << ": " << client.received();
    EXPECT_TRUE(client.is_over) << one.path;
    EXPECT_TRUE(fixture.incoming.empty()) << one.path << " " << one.body;
  }
}

TEST(Json, Release34AnswersAMalformedWatchRequestWithStatus500) {
  GrpcOptions options;
  options.version = server::Version::V3_4;
  ServerFixture fixture(options);
  JsonClient client(fixture);

  client.post("/v3/watch", R"({"create_re)");

  EXPECT_TRUE(client.received().starts_with("HTTP/1.1 500")) << client.received();
}

TEST(Json, ABodyWithoutAProperLengthIsRefused) {
  constexpr std::string_view kHead = "POST /v3/kv/put HTTP/1.1\r\n";
  const std::string chunked = "Transfer-Encoding: chunked\r\n\r\n";
  for (const std::string& rest :
       {std::string("Content-Length: x\r\n\r\n{}"), chunked + "xx\r\n{}\r\n",
        chunked + "1\r\n{}\r\n", chunked + std::string(5'000, '0')}) {
    ServerFixture fixture;
    JsonClient client(fixture);
    client.say(std::string(kHead) + rest);
    EXPECT_TRUE(client.received().starts_with("HTTP/1.1 400")) << rest << ": " << client.received();
    EXPECT_TRUE(fixture.incoming.empty()) << rest;
  }
}

TEST(Json, CodingsAndExpectationsIgnoreCase) {
  ServerFixture fixture;
  JsonClient client(fixture);
  client.say(
      "POST /v3/kv/put HTTP/1.1\r\nExpect: 100-Continue\r\nTransfer-Encoding: Chunked\r\n\r\n");
  EXPECT_TRUE(client.received().starts_with("HTTP/1.1 100")) << client.received();
  EXPECT_TRUE(fixture.incoming.empty());
  client.say("e\r\n{\"key\":\"YQ==\"}\r\n0\r\n\r\n");
  EXPECT_EQ(fixture.incoming.size(), 1U);
}

TEST(Json, AnUnknownCodingOrExpectationIsRefused) {
  for (const auto& [header, status] :
       {std::pair("Transfer-Encoding: gzip, chunked", "HTTP/1.1 501"),
        std::pair("Expect: more", "HTTP/1.1 417")}) {
    ServerFixture fixture;
    JsonClient client(fixture);
    client.say(std::string("POST /v3/kv/put HTTP/1.1\r\n") + header + "\r\n\r\n");
    EXPECT_TRUE(client.received().starts_with(status)) << client.received();
    EXPECT_TRUE(fixture.incoming.empty()) << header;
  }
}

TEST(Json, OversizedBodiesAndHeadersAreRefused) {
  ServerFixture fixture({.max_request_bytes = 1'000});
  JsonClient loud(fixture);
  loud.say("POST /v3/kv/put HTTP/1.1\r\nContent-Length: 1000000\r\n\r\n");
  EXPECT_TRUE(loud.received().starts_with("HTTP/1.1 413")) << loud.received();
  JsonClient endless(fixture);
  endless.say("POST /v3/kv/put HTTP/1.1\r\nX: " + std::string(70'000, 'x'));
  EXPECT_TRUE(endless.received().starts_with("HTTP/1.1 431")) << endless.received();
}

}  // namespace
}  // namespace orrery::net
