// Tests the actions for disk, process, wall-clock, failpoint and link faults. The scripts tests/golden/fault-*.crank
// show how members react to them.
#include <cstdlib>

#include <gtest/gtest.h>

#include "base/seeded_random.h"
#include "base/text.h"
#include "server/simulator/crash_points.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/run_invariants.h"
#include "sim/invariants/world_checks.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using namespace testing;

Result<void> perform_line(World& world, const std::string& line) {
  const auto action = parse_action(line);
  return action ? world.perform(*action) : fail(action.error());
}

// Runs the default schedule, and returns the first violation of a per-step invariant.
std::string first_violation_within(World& world, invariants::WorldChecks& checks, Nanos time) {
  const Nanos end = world.now() + time.value();
  for (auto next = world.next(); next && *world.next_due() <= end; next = world.next()) {
    const invariants::PreviousState before(world, *next);
    EXPECT_TRUE(world.perform(*next));
    const Violations found = checks.observe(before, world);
    if (!found.empty()) return found.front().sentence;
  }
  return {};
}

TEST(LastingFaults, EachFaultRoundTripsThroughTextAndIsUndoneByItsRepairAction) {
  const World healthy = elected();
  for (const std::string line :
       {"disk n2 free 4096", "disk n2 errors wal", "disk n2 fsync 200000000ns", "freeze n2",
        "wallclock n2 -5000000000ns", "failpoint n2 raftBeforeSave 2*sleep(500)",
        "failpoint n2 raftBeforeSave sleep(\"7ns\")", "failpoint n2 defragdbFail return(\"a  b\")",
        "failpoint n2 apply.begin panic", "link n1->n2 latency 5ns loss 10 reorder 5"}) {
    World world = healthy;
    ASSERT_TRUE(perform_line(world, line)) << line;

    ASSERT_EQ(lasting_faults(world).size(), 1U) << line;
    EXPECT_EQ(to_text(lasting_faults(world).front()), line);
    EXPECT_TRUE(event_queue_violations(world).empty()) << line;
    ASSERT_TRUE(perform_line(world, to_text(repairs_of(world).front()))) << line;
    EXPECT_TRUE(lasting_faults(world).empty()) << line;
    EXPECT_TRUE(event_queue_violations(world).empty()) << line;
  }
}

TEST(LastingFaults, InvalidFaultsAreRejectedAndChangeNothing) {
  const World healthy = elected();
  for (const char* line :
       {"disk n9 free 0", "disk n2 errors snap", "disk n2 fsync -1ns", "thaw n2", "wipe c1",
        "wallclock n2 -9223372036854775808ns", "flip n2 member/snap/db 99999999 0",
        "flip n2 member/snap/db 0 8", "flip n2 nothing 0 0", "failpoint n2 nothing panic",
        "failpoint n2 raftBeforeSave return", "failpoint n2 raftDropHeartbeat panic",
        "failpoint n2 raftBeforeSave 0*panic", "failpoint n2 raftBeforeSave sleep(9999999h)",
        "failpoint n2 raftBeforeSave sleep(", "link n1->n1 latency 5ns loss 0 reorder 0",
        "link n1->n2 latency 0ns loss 101 reorder 0", "link c1->n2 latency 0ns loss 1 reorder 0"}) {
    World world = healthy;

    EXPECT_FALSE(perform_line(world, line)) << line;
    EXPECT_EQ(world.digest(), healthy.digest()) << line;
  }
}

TEST(LastingFaults, AReorderingLinkLetsLaterMessagesArriveFirst) {
  World world = elected();
  const server::Address from = server::member_address(leader_of(world));
  const server::Address to = server::member_address(from.no % 3 + 1);
  ASSERT_TRUE(world.perform(SetLink{from, to, {.latency = {}, .loss = 0, .reorder = 50}}));
  for (int i = 0; i < 8; ++i) ASSERT_TRUE(world.perform(put("a", "1", 1, from.no)));

  Index newest;
  const bool is_overtaken = run_until(
      world,
      [&](const World& now) {
        const Action next = *now.next();
        const auto* deliver = get_if<Deliver>(&next);
        if (deliver == nullptr || deliver->message.to != to) return false;
        const auto* sent = get_if<raftpb::Message>(&now.network().find(deliver->message)->payload);
        if (sent == nullptr || sent->entries.empty()) return false;
        const bool is_late = deliver->message.channel == server::Channel::Pipeline &&
                             sent->entries.back().index < newest;
        newest = std::max(newest, sent->entries.back().index);
        return is_late;
      },
      2'000);

  EXPECT_TRUE(is_overtaken);
}

std::string random_safe_fault(std::uint64_t random) {
  const std::uint64_t no = 1 + below(combine(random, 1), 3);
  const std::vector<std::string> points = server::crash_point_names();
  const std::string& point = points[below(combine(random, 2), points.size())];
  const std::vector<std::string> lines{
      text("freeze n{}", no),
      text("disk n{} free 0", no),
      text("disk n{} errors wal", no),
      text("disk n{} errors db", no),
      text("disk n{} fsync 700000000ns", no),
      text("failpoint n{} {} sleep(300)", no, point),
      text("failpoint n{} {} panic", no, point),
      text("link n{}->n{} latency 30000000ns loss 30 reorder 30", no, no % 3 + 1),
      text("crash n{} keep none", no),
      text("restart n{}", no)};
  return lines[below(random, lines.size())];
}

TEST(LastingFaults, ACorrectClusterViolatesNoInvariantAndRecovers) {
  const std::uint64_t seeds = std::getenv("ORRERY_LONG") == nullptr ? 6 : 300;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    SCOPED_TRACE(seed);
    WorldConfig config;
    config.seed = seed;
    World world(config);
    invariants::WorldChecks checks;
    for (std::uint32_t round = 0; round < 10; ++round) {
      const World before = world;
      (void)perform_line(world, random_safe_fault(draw(seed, Purpose::TestData, 0, round)));
      ASSERT_TRUE(checks.observe(before, world).empty());
      ASSERT_TRUE(
          world.perform(put(text("k{}", round), std::string(3'000, 'v'), 1, round % 3 + 1)));
      ASSERT_EQ(first_violation_within(world, checks, millis(600)), "");
      ASSERT_TRUE(event_queue_violations(world).empty());
      ASSERT_TRUE(invariants::panic_violations(world).empty());
    }
    const World faulty = world;
    for (const Action& repair : repairs_of(faulty)) ASSERT_TRUE(world.perform(repair));
    for (std::uint32_t no = 1; no <= 3; ++no) (void)world.perform(Restart{.member = no});
    ASSERT_TRUE(checks.observe(faulty, world).empty());

    ASSERT_EQ(first_violation_within(world, checks, seconds(8)), "");
    EXPECT_TRUE(leader_of(world) != 0 && caught_up(world));
    EXPECT_TRUE(invariants::panic_violations(world).empty());
    EXPECT_TRUE(invariants::state_violations(world).empty());
    EXPECT_TRUE(checks.run_violations(world, Index(0)).empty());
  }
}

}  // namespace
}  // namespace orrery::sim
