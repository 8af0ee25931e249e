// Chooses a run's world, its order of steps and its faults.
#include "tests/comparison/random_schedule.h"

#include <algorithm>
#include <numeric>

#include "compat/safety_rule_table.h"
#include "server/simulator/crash_points.h"

namespace orrery::comparison {

RandomSchedule::RandomSchedule(std::uint64_t seed, std::uint32_t newest_model) : seed_(seed) {
  config_.seed = seed;
  config_.members = any_of<std::uint32_t>({1, 3, 3, 3, 3, 3, 5});
  choose_switches(newest_model);
  choose_settings();
  for (const std::uint64_t usual : {8U, 4U, 2U, 4U, 2U, 4U, 3U, 3U, 3U, 1U, 2U, 1U, 2U, 2U, 3U})
    request_weights_.push_back(usual * any_of<std::uint64_t>({0, 1, 1, 4}));
  request_weights_.front() += 2;
  for (const std::uint64_t usual : {4U, 3U, 2U, 2U, 2U, 1U, 1U, 3U, 1U})
    fault_weights_.push_back(usual * any_of<std::uint64_t>({0, 1, 3}));
  fault_weights_.front() += 1;
  steps_per_request_ = any_of<std::uint64_t>({15, 40, 100});
  steps_per_fault_ = any_of<std::uint64_t>({150, 400, 1500});
  steps_per_swap_ = any_of<std::uint64_t>({3, 20, 1000});
  keys_ = any_of<std::uint64_t>({2, 6, 20});
  has_auth_ = one_in(3);
}

std::uint64_t RandomSchedule::below(std::uint64_t bound) {
  return orrery::below(draw(seed_, Purpose::TestData, 2, ++draws_), bound);
}

std::int64_t RandomSchedule::between(std::int64_t low, std::int64_t high) {
  return low + static_cast<std::int64_t>(below(static_cast<std::uint64_t>(high - low + 1)));
}

std::size_t RandomSchedule::weighted(const std::vector<std::uint64_t>& weights) {
  std::uint64_t roll = below(std::accumulate(weights.begin(), weights.end(), std::uint64_t{0}));
  std::size_t index = 0;
  while (roll >= weights[index]) roll -= weights[index++];
  return index;
}

std::uint32_t RandomSchedule::some_member(const sim::World& world) {
  return static_cast<std::uint32_t>(below(world.member_count()) + 1);
}

// The counts are those of the compared commit, so that a later model, bug or rule leaves the schedules as they are.
void RandomSchedule::choose_switches(std::uint32_t newest_model) {
  constexpr std::size_t kBugs = 53;
  constexpr std::size_t kRules = 61;
  config_.settings.set_model(
      static_cast<std::uint32_t>(one_in(2) ? newest_model : between(1, newest_model)));
  if (auto& old = config_.settings.legacy)
    old = {one_in(2), one_in(2), one_in(2), one_in(2), one_in(2), one_in(2), one_in(2)};
  config_.version = server::kVersions.at(below(4));
  if (one_in(2))
    config_.patch = static_cast<int>(between(0, server::newest_patch(config_.version)));
  server::BugSet bugs;
  const auto bug_odds = any_of<std::uint64_t>({0, 0, 12, 4});
  for (std::size_t bug = 0; bug_odds != 0 && bug < kBugs; ++bug) {
    if (one_in(bug_odds)) bugs.add(static_cast<server::Bug>(bug));
  }
  if (!bugs.empty()) config_.bugs.assign(config_.members, bugs);
  SafetyRuleSet omitted;
  for (std::uint64_t left = any_of<std::uint64_t>({0, 0, 1, 3}); left > 0; --left)
    omitted.set(any_enumerator<SafetyRule>(kRules), true);
  if (!omitted.empty()) config_.omitted_rules.assign(config_.members, omitted);
}

void RandomSchedule::choose_settings() {
  server::Settings& settings = config_.settings;
  settings.compaction.batch = any_of<std::int64_t>({1, 3, 1000});
  settings.calls.client_timeout = seconds(any_of<std::int64_t>({2, 5, 10}));
  settings.leases.checkpoints = one_in(3);
  settings.leases.keeps_checkpoints = one_in(3);
  settings.leases.checkpoint_interval = seconds(1);
  settings.leases.revoke_rate = any_of<std::int64_t>({2, 1000});
  settings.users.jwt_tokens = one_in(3);
  settings.users.token_ttl = settings.users.jwt_ttl = any_of<std::int64_t>({2, 300});
  settings.members.strict_reconfig = !one_in(3);
  // With slow ticks, a run lasts long enough for the clients' pings to time out.
  if (one_in(3)) settings.raft.tick = millis(400);
  if (one_in(2)) settings.raft.pre_vote = one_in(2);
  if (one_in(3)) settings.raft.max_append_entries = 1;
  if (one_in(2))
    settings.snapshots = {
        .count = 4 + below(20), .catch_up_entries = 1 + below(4), .release = seconds(1)};
  if (one_in(3)) settings.watches.progress_interval = millis(400);
  if (one_in(10)) settings.calls.apply_gap = 2;
  if (one_in(10)) settings.calls.max_txn_ops = 2;
  if (one_in(12)) settings.store.quota_bytes = 48'000;
  if (one_in(8)) settings.compaction.every = seconds(2);
  if (one_in(8)) settings.compaction.keep_revisions = 3;
  if (one_in(6)) settings.checks = {one_in(2), seconds(2), seconds(1)};
}

sim::Action RandomSchedule::next(const sim::World& world) {
  if (planned_.empty() && one_in(steps_per_request_)) plan_requests(world);
  if (planned_.empty() && one_in(steps_per_fault_)) plan_fault(world);
  if (planned_.empty() && one_in(250)) plan_repair(world);
  if (planned_.empty()) return scheduled(world);
  sim::Action action = std::move(planned_.back());
  planned_.pop_back();
  return action;
}

// Now and then, another of the steps that are due within two milliseconds overtakes the first.
sim::Action RandomSchedule::scheduled(const sim::World& world) {
  if (one_in(steps_per_swap_)) {
    std::vector<sim::EnabledAction> soon = world.enabled();
    std::erase_if(soon, [&](const auto& one) {
      return one.held || one.due > world.now() + millis(2).value();
    });
    if (!soon.empty()) return soon[below(soon.size())].action;
  }
  const auto action = world.next();
  return action ? *action : restart_of(some_member(world));
}

sim::Action RandomSchedule::crash_of(std::uint32_t member) {
  sim::Crash crash{.member = member, .survivors = {}};
  if (one_in(3)) crash.survivors.writes = disk::KeepAll{};
  if (one_in(3))
    crash.survivors.writes = disk::KeepTorn{.pieces = static_cast<std::uint32_t>(below(12))};
  return crash;
}

sim::Action RandomSchedule::restart_of(std::uint32_t member) {
  sim::Restart restart{.member = member};
  if (one_in(12)) restart.as = server::kVersions.at(below(4));
  restart.force_new_cluster = one_in(40);
  return restart;
}

sim::MemberFaultKind RandomSchedule::member_fault() {
  const std::uint64_t roll = below(20);
  if (roll < 7) return sim::PauseProcess{};
  if (roll < 11) return sim::SlowDisk{millis(between(20, 2500))};
  if (roll < 13) return sim::StopProcess{};
  if (roll == 13) return sim::FailDisk{any_enumerator<sim::DiskArea>(4)};
  if (roll == 14) return sim::LimitDisk{below(9000)};
  if (roll == 15) return sim::SetWallClock{seconds(between(-400, 400))};
  if (roll == 16) return sim::WipeDisk{};
  const std::vector<std::string> names = server::crash_point_names();
  return sim::SetFailpoint{
      names[below(names.size())],
      {.kind = any_enumerator<server::FailpointTerm::Kind>(4), .sleep = millis(700), .count = 1}};
}

void RandomSchedule::plan_fault(const sim::World& world) {
  const std::uint32_t no = some_member(world);
  const server::Address member = server::member_address(no);
  switch (weighted(fault_weights_)) {
    case 0:
      if (one_in(2)) planned_.push_back(restart_of(no));
      return planned_.push_back(crash_of(no));
    case 1:
      for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
        if (!one_in(8)) planned_.emplace_back(sim::Cut{member, server::member_address(other)});
        if (!one_in(8)) planned_.emplace_back(sim::Cut{server::member_address(other), member});
      }
      return;
    case 2: return planned_.push_back(sim::MemberFault{no, member_fault()});
    case 3:
      return planned_.push_back(
          sim::Hold{sim::RunLane{no, {any_enumerator<server::LaneKind>(12)}}});
    case 4:
      return planned_.push_back(sim::SetLink{
          member, server::member_address(some_member(world)), {millis(between(0, 300)), 20, 30}});
    case 5:
      return planned_.push_back(sim::SetClock{no, any_of<std::uint32_t>({0, 50, 100, 200, 300})});
    case 6:
      return planned_.push_back(
          sim::SetSelect{no, any_enumerator<server::Select>(2), any_enumerator<std::uint8_t>(2)});
    case 7: return plan_client_cut(world);
    default:
      for (const auto& [id, channel] : world.network().channels()) {
        if (channel.queue.empty() || id.from.kind != member.kind || id.to.kind != member.kind)
          continue;
        const sim::MessageId message{id.from, id.to, id.channel, channel.queue.front().number};
        planned_.push_back(one_in(2) ? sim::Action(sim::Drop{message}) : sim::Duplicate{message});
      }
  }
}

void RandomSchedule::plan_repair(const sim::World& world) {
  if (one_in(3)) {
    for (const auto& [link, is_cut] : world.network().cuts())
      planned_.emplace_back(sim::HealLink{link.first, link.second});
  }
  for (const auto& [subject, is_held] : world.held()) {
    if (one_in(2))
      planned_.emplace_back(sim::ReleaseHold{sim::RunLane{subject.owner, subject.lane}});
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (one_in(2)) continue;
    if (world.member(no).faults().paused)
      planned_.emplace_back(sim::MemberFault{no, sim::PauseProcess{false}});
    if (world.member(no).up()) continue;
    planned_.push_back(restart_of(no));
    planned_.emplace_back(sim::MemberFault{no, sim::FailDisk{}});
    planned_.emplace_back(sim::MemberFault{no, sim::LimitDisk{}});
  }
}

}  // namespace orrery::comparison
