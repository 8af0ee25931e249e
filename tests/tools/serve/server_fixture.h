// Runs the gRPC server over socket pairs, with a world that the test controls.
//   used by: tests/tools/serve    uses: grpc_server.h, http2_client.h
#pragma once

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <sys/socket.h>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "serve/transport/grpc_server.h"
#include "tests/tools/serve/http2_client.h"

namespace orrery::net::testing {

// A server and the code that drives its world.
class ServerFixture {
 public:
  explicit ServerFixture(const GrpcOptions& options = {})
      : server_(std::move(*GrpcServer::start(options, mailbox_))) {}

  GrpcServer& server() { return *server_; }
  Mailbox<Incoming>& mailbox() { return mailbox_; }

  int connect(const std::string& user = {}) {
    std::array<int, 2> ends{};
    EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
    server_->adopt(ends[0], 1, user);
    return ends[1];
  }

  // Both sides have read what there is.
  void exchange(Http2Client& client) {
    for (int round = 0; round < 20; ++round) {
      server_->poll(Nanos(0));
      for (Incoming& item : mailbox_.take(Nanos(0))) incoming.push_back(std::move(item));
      (void)client.read(std::chrono::milliseconds(1));
    }
  }

  template <class T>
  std::vector<T> events() const {
    std::vector<T> out;
    for (const Incoming& item : incoming) {
      const auto* event = get_if<RpcEvent>(&item);
      if (event != nullptr && holds_alternative<T>(*event)) {
        out.push_back(get<T>(*event));
      }
    }
    return out;
  }

  void answer(CallId call_id, Bytes bytes, bool is_last = true) {
    server_->deliver(
        {.call_id = call_id, .message = std::move(bytes), .error = {}, .is_last = is_last});
    server_->flush();
  }

  std::vector<Incoming> incoming;

 private:
  Mailbox<Incoming> mailbox_;
  std::unique_ptr<GrpcServer> server_;
};

}  // namespace orrery::net::testing
