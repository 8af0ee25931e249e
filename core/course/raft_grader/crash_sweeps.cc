#include "course/raft_grader/crash_sweeps.h"

#include <string>

#include "base/text.h"
#include "course/raft_grader/shrink.h"
#include "sim/world_lookups.h"

namespace orrery::lab::raft_grader {

namespace {

constexpr std::uint32_t kReader = 9;  // a client that asks for nothing else

bool has_answer(const TestCluster& test_cluster, std::uint32_t no) {
  const client::Client* client = sim::find_client(test_cluster.world(), no);
  if (client == nullptr || client->calls().empty() || !client->open_calls().empty()) return false;
  const client::Call* last = client->calls().find(client->next_call() - 1);
  return last != nullptr && last->answer && !last->answer->error;
}

// Lists all endpoints, so that a client that gets no response tries the next.
std::string everybody(const sim::World& world) {
  std::string out = "n1";
  for (std::uint32_t no = 2; no <= world.member_count(); ++no) out += text(",n{}", no);
  return out;
}

// Whether the client is still waiting for a response and no violation was found.
bool waits(const TestCluster& test_cluster, std::uint32_t no) {
  const client::Client* client = sim::find_client(test_cluster.world(), no);
  return !test_cluster.found() && client != nullptr && !client->open_calls().empty();
}

// Takes the default schedule's next step. Returns false if there is none or a violation was found.
bool take_next(TestCluster& test_cluster) {
  const auto next = test_cluster.world().next();
  return next && test_cluster.perform(*next);
}

// Sends a request and reports a failure unless it is answered within ten seconds.
void expect_answer(TestCluster& test_cluster) {
  const Nanos begin = test_cluster.world().now();
  const Nanos end = begin + 10'000 * kMillisecond;
  while (!test_cluster.found() && test_cluster.world().now() < end) {
    test_cluster.run(Nanos(300 * kMillisecond));
    const Nanos before = test_cluster.world().now();
    test_cluster.ask(text("c{} get a --endpoints={}", kReader, everybody(test_cluster.world())));
    while (waits(test_cluster, kReader) && take_next(test_cluster)) {
    }
    if (has_answer(test_cluster, kReader)) return;
    // Nothing happens any more.
    if (test_cluster.world().now() == before && !test_cluster.world().next()) break;
  }
  if (test_cluster.found()) return;
  test_cluster.find({.what = SafetyEventKind::Silence,
                     .why = text("Expected c{} to get a response for key a within 10 seconds, but "
                                 "none came, although a majority is up and connected.",
                                 kReader),
                     .step = test_cluster.actions().size()});
}

// Every majority must retain what was committed, so each member in turn stays down, and sometimes all restart.
void fail_everywhere(TestCluster& test_cluster) {
  const std::uint32_t members = test_cluster.world().member_count();
  const std::size_t gone = test_cluster.actions().size() % (members + 1);
  for (std::uint32_t no = 1; no <= members; ++no) {
    test_cluster.perform(sim::Crash{.member = no, .survivors = {}});
  }
  for (std::uint32_t no = 1; no <= members; ++no) {
    if (no != gone) test_cluster.perform(sim::Restart{.member = no});
  }
}

}  // namespace

std::optional<TestCluster> cut_power_everywhere(const std::string& program, sim::Programs programs,
                                                std::uint64_t puts, std::int64_t room) {
  TestCluster test_cluster(config_for(program, 3, 1, room), programs);
  expect_answer(test_cluster);
  for (std::uint64_t value = 1; value <= puts && !test_cluster.found(); ++value) {
    test_cluster.ask(text("c1 put a {}", value));
    while (waits(test_cluster, 1)) {
      TestCluster other = test_cluster;
      fail_everywhere(other);
      expect_answer(other);
      if (other.found()) return other;
      if (!take_next(test_cluster)) break;
    }
  }
  if (test_cluster.found()) return test_cluster;
  return std::nullopt;
}

}  // namespace orrery::lab::raft_grader
