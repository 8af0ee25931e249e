// Tests when a client grants flow-control credit, and how much.
#include <gtest/gtest.h>

#include "sim/client/client.h"

namespace orrery::client {
namespace {

using server::Packet;
using server::WindowUpdate;

class StreamFixture {
 public:
  Client client{1, 3};

  void submit(const ClientCommand& command) {
    take([&](server::Effects& effects) { client.submit(effects, command); });
  }

  void receive(const server::Payload& payload) {
    const Packet packet{server::member_address(1), server::client_address(1),
                        server::Channel::Calls, payload};
    take([&](server::Effects& effects) { client.receive(effects, packet); });
  }

  void wake(TimerId timer) {
    take([&](server::Effects& effects) { client.wake(effects, timer); });
  }

  // The credit given for a stream since last asked.
  std::uint64_t credit(std::uint64_t stream) {
    std::uint64_t sum = 0;
    std::erase_if(sent_, [&](const Packet& packet) {
      const auto* update = get_if<WindowUpdate>(&packet.payload);
      if (update == nullptr || update->stream != stream) return false;
      sum += update->bytes;
      return true;
    });
    return sum;
  }

 private:
  template <class Act>
  void take(Act&& act) {
    server::Effects effects(Nanos(1'000), 1, settings_, nullptr);
    act(effects);
    for (Packet& packet : effects.outbox()) sent_.push_back(std::move(packet));
  }

  server::Settings settings_;
  std::vector<Packet> sent_;
};

StreamFixture watching(std::uint32_t window) {
  StreamFixture fixture;
  BeginWatch begin{.line = "watch a", .via = 1, .name = "w1", .request = {}};
  begin.window = window;
  fixture.submit(begin);
  return fixture;
}

server::WatchAnswer creation() {
  server::WatchAnswer out{.stream = 1, .response = {}, .bytes = 0};
  out.response.created = true;
  return out;
}

server::WatchAnswer answer(std::uint64_t bytes) {
  server::WatchAnswer out{.stream = 1, .response = {}, .bytes = bytes};
  out.response.events.resize(1);
  return out;
}

TEST(Streams, AWindowUpdateIsSentOnceAQuarterOfTheFlowControlWindowIsRead) {
  StreamFixture fixture = watching(400);

  fixture.receive(answer(60));
  EXPECT_EQ(fixture.credit(1), 0U);
  fixture.receive(answer(60));

  EXPECT_EQ(fixture.credit(1), 120U);
}

TEST(Streams, APausedReaderSendsNoWindowUpdateForItsStream) {
  StreamFixture fixture = watching(400);
  fixture.receive(creation());
  fixture.submit(PauseWatch{.line = "pause w1", .name = "w1", .paused = true});

  fixture.receive(server::DataFrame{.stream = 1, .bytes = 200});
  fixture.receive(answer(200));
  EXPECT_EQ(fixture.credit(1), 0U);
  EXPECT_EQ(fixture.client.find_watch("w1")->events, 0U);

  fixture.submit(PauseWatch{.line = "resume w1", .name = "w1", .paused = false});
  EXPECT_EQ(fixture.credit(1), 400U);
  EXPECT_EQ(fixture.client.find_watch("w1")->events, 1U);
}

TEST(Streams, APausedApplicationStillReturnsCreditAndGetsItsEventsOnResume) {
  StreamFixture fixture = watching(400);
  fixture.receive(creation());
  fixture.submit(
      PauseWatch{.line = "pause w1 --app", .name = "w1", .paused = true, .app_only = true});

  fixture.receive(answer(200));
  EXPECT_EQ(fixture.credit(1), 200U);
  EXPECT_EQ(fixture.client.find_watch("w1")->events, 0U);
  EXPECT_EQ(fixture.client.find_watch("w1")->buffered_events, 1U);

  fixture.submit(PauseWatch{.line = "resume w1", .name = "w1", .paused = false});
  EXPECT_EQ(fixture.client.find_watch("w1")->events, 1U);
  EXPECT_EQ(fixture.client.find_watch("w1")->buffered_bytes, 0U);
}

TEST(Streams, TheConnectionWindowIsReplenishedEvenWhileTheReaderIsPaused) {
  StreamFixture fixture = watching(65'535);
  fixture.submit(PauseWatch{.line = "pause w1", .name = "w1", .paused = true});

  fixture.receive(server::DataFrame{.stream = 1, .bytes = 16'384});

  EXPECT_EQ(fixture.credit(0), 16'384U);
  EXPECT_EQ(fixture.credit(1), 0U);
}

TEST(Streams, BytesAndRequestsAreCounted) {
  StreamFixture fixture = watching(0);
  fixture.receive(creation());
  fixture.receive(answer(100));

  const WatchCost& traffic = fixture.client.new_traffic();
  EXPECT_EQ(traffic.requests, 1U);
  EXPECT_EQ(traffic.connections, 1U);
  EXPECT_EQ(traffic.bytes_received, 9U + 109U);
  EXPECT_EQ(traffic.events, 1U);
}

TEST(Streams, BytesReadOnABrokenConnectionDoNotCountTowardTheNextOnesWindowUpdate) {
  StreamFixture fixture = watching(400);
  fixture.receive(answer(60));
  fixture.receive(server::ConnectionReset{});
  fixture.wake(TimerId{TimerId::Kind::Watch, 1});

  fixture.receive(server::DataFrame{.stream = 2, .bytes = 60});
  EXPECT_EQ(fixture.credit(2), 0U);
  fixture.receive(server::DataFrame{.stream = 2, .bytes = 60});
  EXPECT_EQ(fixture.credit(2), 120U);
}

TEST(Streams, RevisionsThatAWatchMissesDueToCompactionAreCountedAsLost) {
  StreamFixture fixture;
  BeginWatch begin{.line = "watch a --rev=2", .via = 1, .name = "w1", .request = {}};
  begin.request.start_revision = 2;
  fixture.submit(begin);
  fixture.receive(creation());
  EXPECT_EQ(fixture.client.new_traffic().lost, 0U);

  server::WatchAnswer compacted{.stream = 1, .response = {}, .bytes = 0};
  compacted.response.canceled = true;
  compacted.response.compact_revision = 5;
  fixture.receive(compacted);

  EXPECT_EQ(fixture.client.new_traffic().lost, 3U);
}

}  // namespace
}  // namespace orrery::client
