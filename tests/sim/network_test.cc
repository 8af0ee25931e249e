// Tests the messages in flight on one channel.
#include "sim/network.h"

#include <gtest/gtest.h>

namespace orrery::sim {
namespace {

server::Packet notice(std::uint64_t id) {
  return {server::member_address(1), server::member_address(2), server::Channel::General,
          server::RemovedNotice{NodeId(id)}};
}

TEST(Network, RemovingAMessageKeepsTheOthersInOrder) {
  Network network;
  network.send(notice(7), Nanos(10));
  const MessageId second = network.send(notice(8), Nanos(20));
  network.send(notice(9), Nanos(30));

  const server::Packet taken = network.take(second);

  EXPECT_EQ(taken, notice(8));
  EXPECT_EQ(network.in_flight(), 2U);
  const Sequence<InFlight>& left =
      network.channels().find(ChannelId{taken.from, taken.to, taken.channel})->queue;
  ASSERT_EQ(left.size(), 2U);
  EXPECT_EQ(left[0].payload, notice(7).payload);
  EXPECT_EQ(left[1].payload, notice(9).payload);
}

}  // namespace
}  // namespace orrery::sim
