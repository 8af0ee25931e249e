// Implements the scenarios that try a power failure after each step of a run. Each failure is tried on a copy of the
// cluster, which must then still have everything that was acknowledged.
//   note: `orrery sweep` (course/crash_sweep.h) replays a finished run of the built-in etcd and restarts all members.
//            Here the members are live programs, and only a chosen majority restarts, to show that each one suffices.
#include <algorithm>

#include "course/raft_grader/scenarios.h"

namespace orrery::course::raft_grader::scenarios {

namespace {

// Crashes all members, and restarts a majority.
void try_power_failure(Scenario& s, const Group& survivors) {
  Scenario copy = s;
  copy.begin_test();
  for (const Node node : copy.all()) copy.crash(node);
  for (const Node node : survivors) copy.restart(node);
  copy.keep_only(survivors);
  copy.converge(survivors);
  copy.read(survivors);
  s.merge(copy);
}

// Only these change what survives a power failure or what has been promised.
std::uint64_t durable_steps(const Scenario& s) {
  std::uint64_t out = 0;
  for (const Node node : s.all()) out += s.history(node).disk_writes + s.applied(node);
  return out;
}

bool is_about_to_delete(const Scenario& s, Node node) {
  const auto deletes = [](const server::ProgramOperation& operation) {
    return std::ranges::any_of(operation.saves, [](const auto& one) { return one.value.empty(); });
  };
  return std::ranges::any_of(s.world().member(node).program()->waiting, deletes);
}

// Runs until `is_done`. Whenever a disk write of a member in `watched` is part of a compaction, that member must
// recover together with `partner` alone.
void sweep_compactions(Scenario& s, const Group& watched, Node partner, const Condition& is_done) {
  const Duration deadline = s.now() + 4 * s.timing().election;
  while (s.is_running() && !is_done() && s.now() < deadline) {
    std::map<Node, MemberHistory> before;
    for (const Node node : watched) before[node] = s.history(node);
    const auto has_written = [&](Node node) {
      return s.history(node).disk_writes != before[node].disk_writes;
    };
    s.wait([&] { return is_done() || std::ranges::any_of(watched, has_written); },
           deadline - s.now());
    for (const Node node : watched) {
      const bool has_compacted = s.history(node).compactions != before[node].compactions;
      if (has_written(node) && (has_compacted || is_about_to_delete(s, node))) {
        try_power_failure(s, {node, partner});
      }
    }
  }
}

}  // namespace

void all_crash_at_each_step(Scenario& s) {
  s.warm_up();
  std::size_t tries = 0;
  for (int i = 0; i < 4; ++i) {
    const ClientCall call = s.put(s.expect_leader(s.all()), "a");
    const Duration deadline = s.now() + 4 * s.timing().election;
    while (s.is_running() && s.is_open(call) && s.now() < deadline) {
      const std::uint64_t before = durable_steps(s);
      s.wait([&] { return !s.is_open(call) || durable_steps(s) != before; }, deadline - s.now());
      // Every majority must have what was committed, so each member in turn stays down, and sometimes none does.
      try_power_failure(s, s.all_but({static_cast<Node>(tries++ % (s.all().size() + 1))}));
    }
    s.need(s.succeeded(call), "a write to succeed");
  }
}

// One member misses all writes, so that it cannot make up for what a crash takes from another.
void crash_during_compaction(Scenario& s) {
  const Node behind = s.all_but({s.warm_up()}).back();
  const Group holders = s.all_but({behind});
  s.keep_only(holders);
  s.write(holders, "a");
  const auto has_compacted = [&](Node node) { return s.history(node).compactions >= 2; };
  for (int i = 0; i < 1'000 && s.is_running() && !std::ranges::all_of(holders, has_compacted);
       ++i) {
    const ClientCall call = s.put(s.expect_leader(holders));
    sweep_compactions(s, holders, behind, [&] { return !s.is_open(call); });
  }
  s.need(std::ranges::all_of(holders, has_compacted), "the members to compact their logs");
  // Then it crashes itself while it installs the snapshot.
  const Node leader = s.expect_leader(holders);
  s.connect(s.all());
  s.put(leader);
  sweep_compactions(s, {behind}, s.all_but({behind, leader}).front(),
                    [&] { return s.history(behind).snapshots_installed > 0; });
}

}  // namespace orrery::course::raft_grader::scenarios
