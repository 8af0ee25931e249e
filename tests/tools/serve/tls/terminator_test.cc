// Tests that the TLS terminator forwards decrypted traffic.
#include <cerrno>

#include <gtest/gtest.h>

#include "serve/api/rpc_events.h"
#include "serve/tls/tls_terminator.h"
#include "tests/tools/serve/programs.h"
#include "tests/tools/serve/tls/self_made.h"
#include "tests/tools/serve/transport/socket_end.h"

namespace orrery::net {
namespace {

using testing::SocketEnd;

// Says them once both sides have shown who they are.
void say_securely(TlsStream& stream, const SocketEnd& socket, std::string_view data) {
  ssize_t gone = stream.send(data);
  for (int i = 0; i < 100 && gone < 0 && errno == EAGAIN; ++i) {
    pollfd ready{.fd = socket.number(), .events = POLLIN, .revents = 0};
    (void)::poll(&ready, 1, 100);
    gone = stream.send(data);
  }
  EXPECT_EQ(gone, static_cast<ssize_t>(data.size())) << stream.why();
}

TEST(TlsTerminator, DataAfterAPauseIsStillForwarded) {
  const testing::TempDirectory folder;
  const auto caller = testing::self_made_tls(folder.path());
  TlsOptions options;
  options.cert_file = folder.path() + "/cert.pem";
  options.key_file = folder.path() + "/key.pem";
  Mailbox<TlsTerminator::Come> let_in;
  const auto terminator = TlsTerminator::open(options);
  ASSERT_TRUE(terminator) << terminator.error().detail;
  (*terminator)->start([&](const TlsTerminator::Come& come) { let_in.put(come); });
  const auto [mine, its] = testing::connected_sockets();
  const SocketEnd outside(mine);
  (*terminator)->adopt(its);
  const auto stream = caller->call(outside.number(), "");
  const std::string first = "GET /version HTTP/1.1\r\n";
  const std::string second = "Host: door\r\n\r\n";

  say_securely(*stream, outside, first);
  const auto come = let_in.take(seconds(5));
  ASSERT_EQ(come.size(), 1U);
  EXPECT_EQ(come[0].protocol, Protocol::Pages);
  const SocketEnd inside(come[0].descriptor);
  EXPECT_EQ(inside.receive(first.size()), first);

  say_securely(*stream, outside, second);
  EXPECT_EQ(inside.receive(second.size()), second);
}

}  // namespace
}  // namespace orrery::net
