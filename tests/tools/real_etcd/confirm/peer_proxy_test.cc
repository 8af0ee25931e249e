// Tests the proxy that cuts and holds the links between real members, with a listener that stands in for a member.
#include "real_etcd/confirm/peer_proxy.h"

#include <future>
#include <poll.h>
#include <sys/socket.h>

#include <gtest/gtest.h>

#include "base/big_endian.h"
#include "base/text.h"
#include "real_etcd/confirm/link_shaper.h"

namespace orrery::real_etcd {
namespace {

using Passage = PeerLinks::Passage;

constexpr std::string_view kFirstUrl = "http://127.0.0.1:1";

std::string head_from_n1(std::string_view request, std::size_t body = 0) {
  return text("{} HTTP/1.1\r\nX-Peerurls: {}\r\nContent-Length: {}\r\n\r\n", request, kFirstUrl,
              body);
}

net::HttpHead parsed_head(std::string bytes) {
  net::HttpReader reader;
  EXPECT_TRUE(reader.read_head(bytes));
  return reader.head();
}

// Returns fewer bytes if the connection ends.
std::string received(int descriptor, std::size_t size) {
  std::string out;
  pollfd polled{.fd = descriptor, .events = POLLIN, .revents = 0};
  for (char byte = 0;
       out.size() < size && ::poll(&polled, 1, -1) > 0 && ::recv(descriptor, &byte, 1, 0) == 1;) {
    out += byte;
  }
  return out;
}

// A connection from n1 through the proxy of n2.
class ProxiedLink : public ::testing::Test {
 protected:
  void SetUp() override {
    links_.add_member(1, std::string(kFirstUrl));
    listener_ = net::Acceptor::listen("127.0.0.1", 0).value();
    listener_->start(
        {.known = {}, .any = [this](int descriptor) { accepted_.set_value(descriptor); }});
    proxy_ = PeerProxy::start(links_, 2, listener_->port()).value();
    n1_ = connect_to_loopback(proxy_->port());
    n2_ = platform::Descriptor(accepted_.get_future().get());
  }

  static bool arrives(const platform::Descriptor& from, const platform::Descriptor& to,
                      const std::string& bytes) {
    (void)::send(from.number(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
    return received(to.number(), bytes.size()) == bytes;
  }

  void cut(std::uint32_t from, std::uint32_t to) {
    links_.set({.cut = {{from, to}}, .held = {}, .stale = {}});
  }

  PeerLinks links_;
  std::promise<int> accepted_;
  std::unique_ptr<net::Acceptor> listener_;
  std::unique_ptr<PeerProxy> proxy_;
  platform::Descriptor n1_;
  platform::Descriptor n2_;
};

TEST_F(ProxiedLink, AStreamCarriesMessagesToTheMemberThatDialed) {
  cut(1, 2);
  EXPECT_TRUE(arrives(n1_, n2_, head_from_n1("GET /raft/stream/message/1")));
  EXPECT_TRUE(arrives(n2_, n1_, "a message"));

  cut(2, 1);
  EXPECT_FALSE(arrives(n2_, n1_, "another message"));
}

TEST_F(ProxiedLink, EachRequestOnAConnectionIsFilteredSeparately) {
  links_.add_member(3, "http://127.0.0.1:3");
  cut(1, 2);

  EXPECT_TRUE(arrives(n1_, n2_, "POST /version HTTP/1.1\r\nContent-Length: 4\r\n\r\nbody"));
  EXPECT_FALSE(arrives(n1_, n2_, head_from_n1("POST /raft")));
}

TEST_F(ProxiedLink, HoldingOneChannelLeavesOthersOpenAndDeliversItsBytesOnRelease) {
  links_.set({.cut = {},
              .held = {{2, 1, server::Channel::Append}, {1, 2, server::Channel::Snapshot}},
              .stale = {}});
  const std::string snapshot = head_from_n1("POST /raft/snapshot", 2) + "db";

  EXPECT_EQ(links_.passage(2, parsed_head(head_from_n1("GET /raft/stream/msgappv2/1"))),
            Passage::Held);
  EXPECT_EQ(links_.passage(2, parsed_head(head_from_n1("GET /raft/stream/message/1"))),
            Passage::Open);
  EXPECT_EQ(links_.passage(2, parsed_head(snapshot)), Passage::Held);
  (void)::send(n1_.number(), snapshot.data(), snapshot.size(), MSG_NOSIGNAL);
  links_.set({});
  EXPECT_EQ(received(n2_.number(), snapshot.size()), snapshot);
}

TEST_F(ProxiedLink, ASilentCutDeliversItsBytesAfterTheHeal) {
  links_.set({.cut = {{1, 2}}, .held = {}, .stale = {}, .silent = {{1, 2}}});
  const std::string message = head_from_n1("POST /raft", 2) + "hi";

  EXPECT_EQ(links_.passage(2, parsed_head(message)), Passage::Silent);
  EXPECT_EQ(links_.passage(2, parsed_head("POST /leases HTTP/1.1\r\n\r\n")), Passage::Silent);
  (void)::send(n1_.number(), message.data(), message.size(), MSG_NOSIGNAL);
  links_.set({});
  EXPECT_EQ(received(n2_.number(), message.size()), message);
}

TEST_F(ProxiedLink, ALossyLinkAppliesLossToTheMessageStreamAndCutsTheMsgappv2Stream) {
  LinkFaults faults;
  faults.degraded[{2, 1}] = {.latency = {}, .loss = 50, .reorder = 0};
  links_.set(faults);

  EXPECT_EQ(links_.passage(2, parsed_head(head_from_n1("GET /raft/stream/msgappv2/1"))),
            Passage::Cut);
  EXPECT_EQ(links_.passage(2, parsed_head(head_from_n1("POST /raft"))), Passage::Open);
  EXPECT_EQ(
      links_.qualities(2, parsed_head(head_from_n1("GET /raft/stream/message/1"))).second.loss,
      50U);
  EXPECT_EQ(links_.qualities(2, parsed_head(head_from_n1("GET /raft/stream/message/1"))).first.loss,
            0U);
}

// Sends the messages "a" to "z" one byte at a time, and returns those that come out.
std::string letters_through(const sim::LinkQuality& quality) {
  std::string stream = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (char letter = 'a'; letter <= 'z'; ++letter) {
    stream += net::http_chunk(big_endian(std::uint64_t{1}) + letter);
  }
  LinkShaper shaper(1);
  shaper.expect_messages();
  for (const char& byte : stream) EXPECT_TRUE(shaper.push({&byte, 1}, quality, {}));
  std::string out = shaper.take_due(LinkShaper::Moment::max());
  net::HttpReader response(net::HttpReader::Kind::Response);
  std::string messages;
  EXPECT_TRUE(response.read_head(out) && response.read_body(out, messages));
  std::erase_if(messages, [](char byte) { return byte < 'a'; });
  return messages;
}

TEST(LinkShaper, LosesAndReordersWholeMessages) {
  const std::string all = letters_through({});
  const std::string lossy = letters_through({.latency = {}, .loss = 50, .reorder = 0});
  const std::string reordered = letters_through({.latency = {}, .loss = 0, .reorder = 50});

  EXPECT_EQ(all, "abcdefghijklmnopqrstuvwxyz");
  EXPECT_TRUE(std::ranges::includes(all, lossy) && !lossy.empty() && lossy != all) << lossy;
  EXPECT_TRUE(std::ranges::is_permutation(all, reordered) && reordered != all) << reordered;
}

TEST(LinkShaper, DelaysBytesByTheLatencyAndKeepsTheirOrder) {
  const LinkShaper::Moment start;
  LinkShaper shaper(1);
  ASSERT_TRUE(shaper.push("slow ", {.latency = millis(50)}, start));
  ASSERT_TRUE(shaper.push("fast", {}, start));

  EXPECT_EQ(shaper.take_due(start + std::chrono::milliseconds(49)), "");
  EXPECT_EQ(shaper.take_due(start + std::chrono::milliseconds(50)), "slow fast");
}

TEST_F(ProxiedLink, ARequestWithNoSenderHeaderDoesNotReachAnIsolatedMember) {
  cut(1, 2);

  EXPECT_FALSE(arrives(n1_, n2_, "GET /members HTTP/1.1\r\n\r\n"));
}

}  // namespace
}  // namespace orrery::real_etcd
