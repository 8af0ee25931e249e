// Generates the fuzzer's faults that change the leader or leave a member behind.
#include <algorithm>

#include "base/text.h"
#include "search/fuzz/scenario_generator.h"

namespace orrery::fuzz {
namespace {

// Two election timeouts at their longest.
constexpr Nanos kElectionLimit = seconds(4);

}  // namespace

void ScenarioGenerator::bring_members_back() {
  if (!world().network().cuts().empty() && chance(92)) command("heal");
  if (chance(92)) restart_all();
  if (!world().held().empty() && chance(60)) command("release");
}

// Takes one member away and brings the others back, so that a series of elections leaves diverging logs and terms.
void ScenarioGenerator::take_away(std::uint32_t member) {
  bring_members_back();
  if (member == 0) return;
  if (has(FuzzArea::Members) && wide_chance(60)) retire(member);
  if (has(SwarmFeature::Cuts) && (!has(SwarmFeature::Crashes) || chance(70))) {
    isolate(member);
    // Without ticks, a leader does not notice that it has lost its majority, and a candidate stays in its term.
    // Such a leader would also go on renewing leases, which rely on its ticks.
    if (has(SwarmFeature::Stalls) && chance(has(FuzzArea::Reads) ? 60 : 20) &&
        !has(FuzzArea::Leases)) {
      command(text("hold n{} node", member));
    }
    if (chance(20)) call("put a $value" + at(member) + admin());
  } else {
    command(crash_command(member));
    if (chance(20)) restart_all();
  }
  if (has(SwarmFeature::Crashes) && chance(15)) reboot(any_member(member));
}

// Stops when a member starts to campaign, or at one of the vote messages that follow. Returns that member.
std::optional<std::uint32_t> ScenarioGenerator::await_candidate() {
  using enum WaitKind;
  const auto ahead = upcoming_moments(world(), millis(2100), player_.work());
  const auto first =
      std::ranges::find(ahead, Candidate, [](const auto& one) { return one.condition.kind; });
  if (first == ahead.end() || !wait(first->condition, kElectionLimit)) return std::nullopt;
  auto moments = upcoming_moments(world(), millis(4), player_.work());
  std::erase_if(moments,
                [](const auto& one) { return !one.condition.name.starts_with("MsgVote"); });
  const UpcomingMoment* vote = chance(80) ? choose_moment(moments, {Message}) : nullptr;
  if (vote != nullptr) wait(vote->condition, kElectionLimit);
  return first->condition.member;
}

// The new leader serves before its first entry is committed.
void ScenarioGenerator::read_before_first_commit(std::uint32_t elected) {
  if (has(SwarmFeature::Delays) && chance(60)) {
    for (const std::uint32_t no : running(elected))
      command(text("hold n{}->n{} MsgApp", elected, no));
  }
  chance(60) ? static_cast<void>(call("get a" + at(elected) + admin())) : write_then_read();
}

// Stops in the middle of the election, at its end, or while the new leader replicates its first entries. Returns the
// candidate or leader, or 0.
std::uint32_t ScenarioGenerator::await_election() {
  using enum WaitKind;
  if (has(FuzzArea::Elections) && chance(25)) {
    if (const auto candidate = await_candidate()) return *candidate;
  }
  if (!wait({Elected}, kElectionLimit)) {
    if (!is_over()) run_.check_progress();
    return 0;
  }
  const std::uint32_t elected = leader();
  const std::uint64_t roll = pick(20);
  if (has(FuzzArea::Reads) && roll < 12) {
    read_before_first_commit(elected);
  } else if (wide_chance(40)) {
    write_then_read();
  } else if (roll < 5) {
    wait({Commit, elected}, millis(250));
  } else if (roll < 8) {
    wait({Last, any_member(elected)}, millis(250));
  } else if (roll < 11) {
    idle(millis(10));
  }
  return elected;
}

void ScenarioGenerator::depose_leader() {
  if (world().member_count() == 1) return;
  // The followers have not heard yet that this write is committed.
  if (has(FuzzArea::Reads) && chance(60)) call("put a $value" + at(leader()) + admin());
  take_away(leader());
  await_election();
}

void ScenarioGenerator::depose_leaders() {
  std::uint32_t member = leader();
  for (std::uint64_t left = 1 + pick(5); left > 0 && !is_over(); --left) {
    take_away(member);
    member = await_election();
    if (member == 0) return;
  }
}

void ScenarioGenerator::change_leader() {
  const Members others = running(leader());
  const auto successor =
      std::ranges::find_if(others, [&](std::uint32_t no) { return no != victim_; });
  if (successor == others.end() || leader() == 0) return;
  if (!options_.only.value_or(SwarmFeatures::all()).has(SwarmFeature::Leaders))
    return depose_leader();
  command(text("move-leader $id(n{}){}{}", *successor, at(leader()), admin()));
  idle(millis(10));
}

// In the middle of a request, the leader's clock stops, what it sends is lost and what it is sent is delayed. After
// the others have moved on, clients use both leaders, and the old messages arrive one by one.
void ScenarioGenerator::strand_leader() {
  const std::uint32_t old = leader();
  if (old == 0 || !has(SwarmFeature::Stalls)) return depose_leader();
  command(chance(75) ? "get a" + at(any_member(old)) + admin() : some_write());
  auto moments = upcoming_moments(world(), millis(4), player_.work());
  if (chance(60)) {
    std::erase_if(moments,
                  [](const auto& one) { return one.condition.name.starts_with("MsgHeartbeat"); });
  }
  if (const UpcomingMoment* moment = choose_moment(moments, {WaitKind::Message})) {
    wait(moment->condition, millis(10));
  }
  Members others = running(old);
  command(text("partition n{} --one-way", old));
  for (const std::uint32_t no : others) command(text("hold n{}->n{}", no, old));
  if (!has(FuzzArea::Leases)) command(text("hold n{} node", old));
  if (wait({WaitKind::Elected}, kElectionLimit)) call("put a $value" + at(leader()) + admin());
  call("get a" + at(old) + admin());
  while (!others.empty()) {
    const auto next = others.begin() + static_cast<std::ptrdiff_t>(pick(others.size()));
    command(text("deliver n{}->n{}", *next, old));
    others.erase(next);
  }
  idle(millis(10));
  if (chance(85)) repair_all();
  idle(millis(110));
}

void ScenarioGenerator::campaign() {
  if (!command(text("campaign n{}", any_member(leader())))) return;
  if (chance(30)) return;
  if (chance(40)) return interrupt(millis(10));
  idle(millis(10));
}

// The victim misses so many entries that the leader has to send a snapshot. Returns whether it is back.
bool ScenarioGenerator::leave_victim_behind() {
  if (leader() == victim_ || leader() == 0) return false;
  const bool is_cut = has(SwarmFeature::Cuts) && (!has(SwarmFeature::Crashes) || chance(75));
  command(is_cut ? text("partition n{}", victim_) : crash_command(victim_));
  if (has(FuzzArea::Auth) && !is_auth_enabled()) enable_auth();
  if (has(FuzzArea::Members) && chance(50)) change_members_once();
  const std::uint64_t entries =
      scenario_.config.settings.snapshots.count / (is_auth_enabled() ? 2 : 1) + 2;
  repeat(entries, text("put {} $value", some_key()) + at(leader()) + admin());
  return chance(90) && command(is_cut ? "heal" : text("restart n{}", victim_));
}

// Both replace the backend's file.
void ScenarioGenerator::catch_up_while_defragmenting() {
  command("defrag" + at(victim_) + admin());
  auto moments = upcoming_moments(world(), millis(10), player_.work());
  if (const UpcomingMoment* moment = choose_point_of(victim_, moments)) {
    play({.command = text("hold n{} handler", victim_),
          .wait = moment->condition,
          .limit = millis(10)});
  }
  idle(millis(250));
  command(text("release n{} handler", victim_));
  idle(millis(110));
  if (has(SwarmFeature::Crashes) && chance(70)) reboot(victim_);
}

void ScenarioGenerator::catch_up_by_snapshot() {
  if (!leave_victim_behind()) return;
  const bool may_defragment = has(FuzzArea::Storage) && has(SwarmFeature::Defrags);
  if (may_defragment && has(SwarmFeature::Favours) && chance(50))
    return catch_up_while_defragmenting();
  const std::uint64_t roll = pick(has(SwarmFeature::Stalls) ? 20 : 10);
  if (roll < 10) {
    if (chance(2 * interrupt_percent_)) return interrupt(millis(250));
    idle(millis(250));
    // A restart would repair what the snapshot has left wrong in memory.
    if (!has_only(FuzzArea::Snapshots) && chance(50)) move_weights_.clear();
    return;
  }
  const WaitCondition arrival{WaitKind::Point, victim_, 0, "snap-receive.write"};
  if (roll < 19) return stall(victim_, one_of({"raft", "raft", "apply"}), arrival);
  // A leader keeps its log for half a minute after it has sent a snapshot. Then the next one can overtake it.
  if (!play({.command = text("hold n{} apply", victim_), .wait = arrival, .limit = millis(500)}))
    return;
  idle(seconds(31));
  leave_victim_behind();
  idle(millis(250));
}

}  // namespace orrery::fuzz
