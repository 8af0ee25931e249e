#include "course/raft_grader/timing.h"

#include <map>

#include "course/raft_grader/scenario.h"

namespace orrery::course::raft_grader {

namespace {

constexpr Duration kLongestTimeout = 10'000 * kMillisecond;
// Messages this close together belong to one exchange.
constexpr Duration kExchange = 4 * kMillisecond;

// Returns right after a heartbeat was sent.
Duration heartbeat_interval(Scenario& s, Node leader, Node follower) {
  Duration longest = 0;
  for (int beat = 0; beat < 4; ++beat) {
    const Duration begin = s.now();
    s.run(kExchange);
    const std::uint64_t before = s.sent(leader, follower);
    if (!s.wait([&] { return s.sent(leader, follower) > before; }, kLongestTimeout)) break;
    longest = std::max(longest, s.now() - begin);
  }
  return longest;
}

// A follower's first message after the leader falls silent is a RequestVote or a PreVote.
Duration election_timeout(Scenario& s, Node leader, Duration heartbeat) {
  const Duration begin = s.now();
  s.run(kExchange);
  for (const Node from : s.all()) {
    for (const Node to : s.all_but({from})) s.block(from, to);
  }
  s.run(heartbeat / 2);
  std::map<Node, std::uint64_t> before;
  for (const Node one : s.all_but({leader})) before[one] = s.sent(one, leader);
  const auto has_spoken = [&](const auto& one) { return s.sent(one.first, leader) > one.second; };
  const bool have_all =
      s.wait([&] { return std::ranges::all_of(before, has_spoken); }, kLongestTimeout);
  return have_all ? s.now() - begin : 0;
}

}  // namespace

Timing measure_timing(Scenario& s) {
  if (!s.wait([&] { return s.leader(s.all()) != 0; }, 3 * kLongestTimeout)) return Timing{};
  const Duration first_election = s.now();
  const Node leader = s.leader(s.all());
  s.run(10 * kExchange);
  const Duration heartbeat = heartbeat_interval(s, leader, s.all_but({leader}).front());
  if (heartbeat == 0) return Timing{};
  const Duration measured = election_timeout(s, leader, heartbeat);
  const Duration election = std::max(measured == 0 ? first_election : measured, 5 * kExchange);
  return Timing{.election = election, .heartbeat = std::min(heartbeat, election)};
}

}  // namespace orrery::course::raft_grader
