// Fuzzes JSON over HTTP/1 with a header, a body split at any point, and responses at any time.
#include <algorithm>
#include <array>
#include <chrono>
#include <optional>

#include <google/protobuf/descriptor.h>

#include "base/assert.h"
#include "base/text.h"
#include "serve/transport/json_connection.h"
#include "serve/transport/schema.h"
#include "tests/fuzz/targets.h"

namespace orrery::parser_fuzz {
namespace {

using net::CallId;
using net::Incoming;

constexpr std::size_t kMaxJsonPieces = 64;
constexpr std::size_t kMaxJsonAnswers = 1'000;  // to one piece, or it never has said all
constexpr auto kPaths = std::to_array<std::string_view>(
    {"/v3/kv/put", "/v3/kv/txn", "/v3/watch", "/v3/lease/keepalive", "/v3/auth/role/list",
     "/v3/election/observe", "/v3/maintenance/snapshot", "/v3/kv/nothing"});

class JsonLine {
 public:
  JsonLine() {
    server_.to = &mailbox_;
    server_.options.max_request_bytes = 4'096;
    connection_.emplace(server_, 1, 1);
  }

  // A byte for the path (from 128: the head is in the pieces), one for the kind of body; then pieces: a kind, a length,
  // bytes.
  void feed(BytesView input) {
    if (input.size() < 2) return;
    const auto path = static_cast<std::uint8_t>(input[0]);
    const bool is_chunked = input[1] % 2 == 0;
    const std::string coding = is_chunked ? "Transfer-Encoding: chunked" : "Content-Length: 300";
    if (path < 128) {
      path_ = kPaths.at(path % kPaths.size());
      receive(text("POST {} HTTP/1.1\r\n{}\r\n\r\n", path_, coding));
    }
    input.remove_prefix(2);
    for (std::size_t i = 0; i < kMaxJsonPieces && input.size() > 2 && !connection_->is_over();
         ++i) {
      const auto kind = static_cast<std::uint8_t>(input[0]);
      const std::size_t requested_size = static_cast<std::uint8_t>(input[1]);
      const BytesView bytes = input.substr(2, requested_size);
      input.remove_prefix(2 + bytes.size());
      take(kind, bytes);
      drain();
    }
    connection_.reset();
    check(server_.waiting.empty(), "nobody waits for a connection that has ended");
    check(server_.deadlines.empty() && server_.json_calls[1] == 0, "it leaves nothing behind");
  }

 private:
  void receive(std::string_view bytes) { connection_->receive(bytes, now_); }

  void take(std::uint8_t kind, BytesView bytes) {
    switch (kind % 4) {
      case 0: return receive(bytes);
      case 1: return receive(text("{:x}\r\n{}\r\n", bytes.size(), bytes));
      case 2:
        for (const char one : bytes) receive({&one, 1});
        return;
      default: return answer(kind, bytes);
    }
  }

  void answer(std::uint8_t kind, BytesView bytes) {
    now_ += std::chrono::seconds(1);
    if (server_.waiting.empty()) return;
    const auto [call_id, call] = *server_.waiting.begin();
    call->respond(
        {.call_id = call_id, .message = response_in(bytes), .error = {}, .is_last = kind % 8 == 3});
  }

  // The known fields of the method's response, if the bytes are one. A member sends no others.
  Bytes response_in(BytesView bytes) const {
    const auto method = net::find_json_method(path_, server_.options.version);
    if (!method) return {};
    const auto& schema = net::Schema::of_api_server();
    const auto message = schema.read(schema.method(method->path)->output_type(), bytes);
    if (message == nullptr) return {};
    message->DiscardUnknownFields();
    return message->SerializeAsString();
  }

  void drain() {
    std::size_t answers = 0;
    while (!connection_->next_bytes().empty()) {
      check(++answers <= kMaxJsonAnswers, "what is to be sent comes to an end");
    }
    (void)mailbox_.take(Nanos(0));
    check(server_.waiting.size() <= 1, "one connection, one call");
  }

  net::Mailbox<Incoming> mailbox_;
  net::GrpcServerState server_;
  std::optional<net::JsonConnection> connection_;
  net::HostTime now_{};
  std::string_view path_;  // empty = the input has a head of its own
};

}  // namespace

std::vector<Bytes> json_seeds() {
  const Bytes answer = piece('\3', Bytes("\x0a\x02\x18\x05", 4));
  const Bytes more = piece('\7', Bytes("\x0a\x02\x18\x05", 4));
  return {
      Bytes("\0\0", 2) + piece('\1', R"({"key":"Zm9v","value":"YmFy","lease":"7"})") +
          piece('\1', "") + answer,
      Bytes("\1\0", 2) + piece('\1', R"({"success":[{"request_put":{"key":"Zm9v"}}]})") + answer,
      Bytes("\2\0", 2) + piece('\1', R"({"create_request":{"key":"Zm9v"}} {"cancel_)") + more +
          piece('\1', R"(request":{"watch_id":"1"}})") + more + answer,
      Bytes("\3\0", 2) + piece('\1', R"({"ID":"1"}{"ID":2}{"ID":3})") + piece('\1', "") + answer +
          answer + answer,
      Bytes("\4\1", 2) + piece('\0', "{" + Bytes(298, ' ') + "}") +
          piece('\3', Bytes("\x12\x02rx", 4)),
      Bytes("\x80\0", 2) + piece('\0', "POST /v3/kv/range HTTP/1.1\r\ncontent-length: 2\r\n") +
          piece('\2', "grpc-timeout: 5S\r\n\r\n{}") + answer};
}

void run_json(BytesView input) {
  JsonLine().feed(input);
}

}  // namespace orrery::parser_fuzz
