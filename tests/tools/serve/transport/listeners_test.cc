// Tests accepting local connections and serving HTTP pages on them.
#include <fcntl.h>
#include <string>

#include <gmock/gmock.h>

#include "serve/transport/acceptor.h"
#include "serve/transport/http_server.h"
#include "tests/tools/serve/transport/socket_end.h"

namespace orrery::net {
namespace {

using testing::SocketEnd;

// A second close could hit a descriptor that has been reused.
TEST(Acceptor, AConnectionThatSendsNothingIsClosedOnlyOnce) {
  Mailbox<Protocol> known;
  const auto acceptor = Acceptor::listen("127.0.0.1", 0);
  ASSERT_TRUE(acceptor) << acceptor.error().detail;
  (*acceptor)->start({.known =
                          [&](int descriptor, Protocol protocol) {
                            ::close(descriptor);
                            known.put(protocol);
                          },
                      .any = {}});
  const SocketEnd silent(testing::connect_to((*acceptor)->port()));
  ::shutdown(silent.number(), SHUT_WR);
  EXPECT_EQ(silent.receive(), "");

  const SocketEnd next(::open("/dev/null", O_RDONLY | O_CLOEXEC));  // has the free number
  const SocketEnd speaker(testing::connect_to((*acceptor)->port()));
  speaker.say("GET /version HTTP/1.1\r\n\r\n");

  EXPECT_THAT(known.take(seconds(5)), ::testing::ElementsAre(Protocol::Pages));
  EXPECT_GE(::fcntl(next.number(), F_GETFD), 0) << "it is still open";
}

TEST(HttpServer, ARequestSplitAcrossWritesIsParsedAndAnsweredOnce) {
  Mailbox<Incoming> mailbox;
  HttpServer server(1, mailbox);
  const auto [mine, its] = testing::connected_sockets();
  const SocketEnd client(mine);
  server.adopt(its);

  client.say("GET /health?serializable=true HT");
  client.say("TP/1.1\r\n\r\n");
  const auto come = mailbox.take(seconds(5));
  ASSERT_EQ(come.size(), 1U);
  const auto& request = get<HttpRequest>(come[0]);
  EXPECT_EQ(request.path + " " + request.query, "/health serializable=true");
  server.deliver(request.call_id, {.body = "fine"});

  const std::string answer = client.receive();
  EXPECT_TRUE(answer.starts_with("HTTP/1.1 200 OK\r\n")) << answer;
  EXPECT_TRUE(answer.ends_with("\r\n\r\nfine")) << answer;
}

}  // namespace
}  // namespace orrery::net
