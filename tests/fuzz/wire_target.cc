// Fuzzes a connection below the level of calls, with valid and invalid HTTP/2 frames in any order and responses at any
// time.
#include <algorithm>
#include <chrono>

#include "base/assert.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/transport/grpc_connection.h"
#include "tests/fuzz/targets.h"

namespace orrery::parser_fuzz {
namespace {

using net::CallId;
using net::Incoming;

constexpr std::string_view kPreface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
constexpr std::size_t kMaxPieces = 64;
constexpr std::size_t kMaxAnswers = 64;  // to one piece; more is a wire that never has said all
constexpr std::size_t kMaxPendingCalls = 1'000;  // tickets

// RFC 9113 6: a length, a type, flags, a stream, a payload.
Bytes frame(std::uint8_t type, std::uint8_t flags, std::uint8_t stream, std::string_view payload) {
  Bytes out;
  for (const int shift : {16, 8, 0}) {
    out += static_cast<char>((payload.size() >> static_cast<unsigned>(shift)) & 0xffU);
  }
  out += static_cast<char>(type);
  out += static_cast<char>(flags);
  out += Bytes(3, '\0') + static_cast<char>(stream);
  return out + Bytes(payload);
}

// RFC 7541 6.2.2: a literal that is not indexed, its name in words.
Bytes header(std::string_view name, std::string_view value) {
  return Bytes(1, '\0') + static_cast<char>(name.size()) + Bytes(name) +
         static_cast<char>(value.size()) + Bytes(value);
}

Bytes call_headers(std::string_view path) {
  return header(":method", "POST") + header(":scheme", "http") + header(":path", path) +
         header(":authority", "n1") + header("content-type", "application/grpc") +
         header("te", "trailers");
}

Bytes message_of(const Bytes& body) {
  return Bytes(4, '\0') + static_cast<char>(body.size()) + body;
}

class Line {
 public:
  Line() {
    server_.to = &mailbox_;
    server_.options.max_concurrent_streams = 8;
    server_.options.max_request_bytes = 4'096;
  }

  void feed(BytesView input) {
    bool open = connection_.receive(kPreface, now_);
    for (std::size_t i = 0; open && i < kMaxPieces && !input.empty(); ++i) {
      const auto kind = static_cast<std::uint8_t>(input.front());
      input.remove_prefix(1);
      const std::size_t requested_size =
          input.empty() ? 0 : static_cast<std::uint8_t>(input.front());
      input.remove_prefix(input.empty() ? 0 : 1);
      const BytesView bytes = input.substr(0, std::min(input.size(), requested_size));
      input.remove_prefix(bytes.size());
      open = take(kind, bytes);
      drain();
    }
    connection_.go_away();
    drain();
  }

 private:
  // False = the connection is to be closed.
  bool take(std::uint8_t kind, BytesView bytes) {
    if (kind % 4 == 3) return step_aside(kind, bytes);
    if (kind % 4 == 2) return connection_.receive(bytes, now_);
    if (bytes.size() < 3) return true;
    const auto type = static_cast<std::uint8_t>(bytes[0]);
    const auto flags = static_cast<std::uint8_t>(bytes[1]);
    const auto stream = static_cast<std::uint8_t>(bytes[2]);
    return connection_.receive(frame(type % 11, flags, stream, bytes.substr(3)), now_);
  }

  // Lets time pass, answers a call or loses the leader.
  bool step_aside(std::uint8_t kind, BytesView bytes) {
    now_ += std::chrono::seconds(kind);
    if (kind % 8 == 7) connection_.end_leaderless();
    if (!waiting_.empty()) {
      const CallId call_id = waiting_[kind % waiting_.size()];
      const auto call = server_.waiting.find(call_id);
      if (call != server_.waiting.end()) {
        const std::int32_t stream = call->second->place().stream;
        call->second->respond(
            {.call_id = call_id, .message = Bytes(bytes), .error = {}, .is_last = kind % 16 < 8});
        connection_.on_output(stream);
      }
    }
    return !connection_.has_timed_out(now_);
  }

  void drain() {
    std::size_t answers = 0;
    while (!connection_.next_bytes().empty()) {
      check(++answers <= kMaxAnswers, "what is to be sent comes to an end");
    }
    for (const Incoming& item : mailbox_.take(Nanos(0))) {
      const auto* event = get_if<net::RpcEvent>(&item);
      if (event == nullptr) continue;
      if (const auto* request = get_if<net::RpcRequest>(event))
        waiting_.push_back(request->call_id);
      if (const auto* watch = get_if<net::RpcWatchRequest>(event)) {
        waiting_.push_back(watch->call_id);
      }
    }
    check(waiting_.size() <= kMaxPendingCalls, "a connection asks no more than its streams let it");
    check(server_.waiting.size() <= 8, "no more calls wait than streams are allowed");
  }

  net::Mailbox<Incoming> mailbox_;
  net::GrpcServerState server_;
  net::GrpcConnection connection_{server_, 1, 1, {}};
  net::HostTime now_{};
  std::vector<CallId> waiting_;
};

}  // namespace

std::vector<Bytes> wire_seeds() {
  rpc::PutRequest put;
  put.key = Blob("k");
  rpc::WatchCreateRequest watch;
  watch.key = Blob("k");
  const Bytes settings = piece('\0', Bytes("\4\0\0", 3));
  const auto headers = [](char stream, std::string_view path) {
    return piece('\0', Bytes("\1\4", 2) + stream + call_headers(path));
  };
  const auto data = [](char stream, char flags, const Bytes& body) {
    return piece('\0', Bytes(1, '\0') + flags + stream + message_of(body));
  };
  const Bytes answer = piece('\3', "xyz");
  const Bytes one_put = headers(1, "/etcdserverpb.KV/Put") + data(1, '\1', rpc::encode(put));
  const Bytes one_watch = headers(3, "/etcdserverpb.Watch/Watch") +
                          data(3, '\0', rpc::encode(rpc::WatchRequest(watch)));
  const Bytes ping = piece('\0', Bytes("\6\0\0", 3) + Bytes(8, 'p'));
  const Bytes reset = piece('\0', Bytes("\3\0\3", 3) + Bytes(4, '\0'));
  return {settings + one_put + answer, settings + one_watch + answer + ping + reset,
          settings + one_put + one_watch + answer + answer};
}

void run_wire(BytesView input) {
  Line().feed(input);
}

}  // namespace orrery::parser_fuzz
