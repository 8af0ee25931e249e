// Tests requests at a member's peer address: which are answered directly, and which are passed on to the member.
#include <poll.h>
#include <string>

#include <gtest/gtest.h>

#include "proto/codec.h"
#include "proto/raftpb.h"
#include "serve/peer/incoming_connection.h"
#include "serve/peer/outgoing_connection.h"
#include "serve/transport/http_text.h"
#include "tests/tools/serve/transport/socket_end.h"

namespace orrery::net {
namespace {

PeerIdentity member_named(std::uint64_t id, std::uint64_t cluster = 0xc1) {
  return {.id = NodeId(id), .cluster = cluster, .release = "3.6.4", .urls = {}};
}

// Of the first member's to the second.
raftpb::Message app_with(std::string_view data) {
  raftpb::Message out;
  out.type = raftpb::MessageType::App;
  out.from = NodeId(1);
  out.to = NodeId(2);
  out.term = Term(3);
  out.entries = {
      {.type = raftpb::EntryType::Normal, .term = Term(3), .index = Index(1), .data = Blob(data)}};
  return out;
}

std::string request_of(const PeerIdentity& identity, const std::string& method,
                       const raftpb::Message& message) {
  const PeerRequest request{.method = method, .path = "/raft", .body = raftpb::encode(message)};
  return request_text(identity, "http://member", request);
}

// The second member, as its caller sees it.
class CalledMember {
 public:
  // What is answered.
  std::string receive(const std::string& request) {
    caller_.say(request);
    EXPECT_TRUE(line_.serve(POLLIN, PeerClock::now()));
    return caller_.received();
  }

  const PeerEvents& events() const { return peer_context_.events; }

 private:
  std::array<int, 2> ends_ = testing::connected_sockets();
  testing::SocketEnd caller_{ends_[0]};
  PeerContext peer_context_{
      .self = member_named(2), .table = {}, .strangers = {}, .logged_warnings = {}, .events = {}};
  IncomingConnection line_{ends_[1], nullptr, peer_context_};
};

TEST(IncomingConnection, EachPostedMessageIsDeliveredSeparately) {
  CalledMember member;

  const std::string answers = member.receive(request_of(member_named(1), "POST", app_with("a")) +
                                             request_of(member_named(1), "POST", app_with("b")));

  EXPECT_TRUE(answers.starts_with("HTTP/1.1 204 No Content\r\n")) << answers;
  ASSERT_EQ(member.events().messages.size(), 2U);
  EXPECT_EQ(member.events().messages[0].message, app_with("a"));
  EXPECT_EQ(member.events().messages[1].message, app_with("b"));
}

TEST(IncomingConnection, ARaftMessageSentWithGetIsRejectedWith405) {
  CalledMember member;

  const std::string answer = member.receive(request_of(member_named(1), "GET", app_with("a")));

  EXPECT_TRUE(answer.starts_with("HTTP/1.1 405 Method Not Allowed\r\nAllow: POST\r\n")) << answer;
  EXPECT_TRUE(member.events().messages.empty());
}

TEST(IncomingConnection, AMessageFromAnotherClusterIsRejectedWithClusterIdMismatch) {
  CalledMember member;

  const std::string answer =
      member.receive(request_of(member_named(1, 0xc2), "POST", app_with("a")));

  EXPECT_TRUE(answer.starts_with("HTTP/1.1 412 Precondition Failed\r\n")) << answer;
  EXPECT_TRUE(answer.ends_with("\r\n\r\ncluster ID mismatch\n")) << answer;
  EXPECT_TRUE(member.events().messages.empty());
}

}  // namespace
}  // namespace orrery::net
