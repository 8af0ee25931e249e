// Tests that one member's transport delivers what another sends, on this machine.
#include <chrono>
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "serve/peer/peer_transport.h"
#include "serve/transport/acceptor.h"
#include "tests/tools/serve/programs.h"
#include "tests/tools/serve/tls/self_made.h"

namespace orrery::net {
namespace {

// One of them, at an address of its own.
class LinkedMember {
 public:
  LinkedMember(std::uint64_t id, const std::string& host, const std::shared_ptr<PeerTls>& tls)
      : transport_({.id = NodeId(id), .cluster = 0xc1, .release = "3.6.4", .urls = {}}, tls,
                   [this] { bell_.put(true); }),
        acceptor_(Acceptor::listen(host, 0).value()) {
    const auto adopt = [this, is_secure = tls != nullptr](int descriptor) {
      transport_.adopt(descriptor, is_secure);
    };
    acceptor_->start({.known = {}, .any = adopt});
  }

  PeerTransport& transport() { return transport_; }
  std::uint16_t port() const { return acceptor_->port(); }

  // The next news of this kind; empty = none within five seconds.
  template <class T>
  std::vector<T> receive(std::vector<T> PeerEvents::* kind) {
    const auto until = PeerClock::now() + std::chrono::seconds(5);
    while (PeerClock::now() < until) {
      PeerEvents events = transport_.take();
      if (!(events.*kind).empty()) return std::move(events.*kind);
      (void)bell_.take(millis(100));
    }
    return {};
  }

 private:
  Mailbox<bool> bell_;  // rings when there is news
  PeerTransport transport_;
  std::unique_ptr<Acceptor> acceptor_;
};

raftpb::Message message_to_second(raftpb::MessageType type) {
  raftpb::Message out;
  out.type = type;
  out.from = NodeId(1);
  out.to = NodeId(2);
  out.term = Term(3);
  return out;
}

// Before the other has dialled, messages are posted one by one.
void expect_all_arrives(LinkedMember& first, LinkedMember& second, const std::string& url) {
  first.transport().follow({.members = {{NodeId(2), {url}}}, .removed = {}});

  const auto beat = message_to_second(raftpb::MessageType::Heartbeat);
  first.transport().send(NodeId(2), beat);
  const auto messages = second.receive(&PeerEvents::messages);
  ASSERT_EQ(messages.size(), 1U) << url;
  EXPECT_EQ(messages[0].message, beat) << url;

  const auto snapshot = message_to_second(raftpb::MessageType::Snap);
  first.transport().post_snapshot(NodeId(2), 5, snapshot, "the store");
  const auto snapshots = second.receive(&PeerEvents::snapshots);
  ASSERT_EQ(snapshots.size(), 1U) << url;
  EXPECT_EQ(snapshots[0].message, snapshot) << url;
  EXPECT_EQ(snapshots[0].db, "the store") << url;

  second.transport().answer(snapshots[0].call_id, {.status = 204});
  const auto answers = first.receive(&PeerEvents::answers);
  ASSERT_EQ(answers.size(), 1U) << url;
  EXPECT_EQ(answers[0].call_id, 5U) << url;
  EXPECT_EQ(answers[0].answer.status, 204) << url;
}

TEST(PeerTransport, MessagesAndSnapshotsArrive) {
  LinkedMember first(1, "127.0.0.1", nullptr);
  LinkedMember second(2, "127.0.0.1", nullptr);
  expect_all_arrives(first, second, text("http://127.0.0.1:{}", second.port()));
}

TEST(PeerTransport, MessagesAndSnapshotsArriveOverTls) {
  const testing::TempDirectory folder;
  LinkedMember first(1, "127.0.0.1", testing::self_made_tls(folder.path()));
  LinkedMember second(2, "127.0.0.1", testing::self_made_tls(folder.path()));
  expect_all_arrives(first, second, text("https://127.0.0.1:{}", second.port()));
}

TEST(PeerTransport, MessagesArriveOverAUnixSocket) {
  const testing::TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/second";
  LinkedMember first(1, "127.0.0.1", nullptr);
  LinkedMember second(2, "unix:" + file, nullptr);
  expect_all_arrives(first, second, "unix://" + file);
}

}  // namespace
}  // namespace orrery::net
