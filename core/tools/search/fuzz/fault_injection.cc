// Generates the fuzzer's faults of members, lanes, links and clocks, and the moves that repair them.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "script/faults/fault_actions.h"
#include "search/fuzz/scenario_generator.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

constexpr Nanos kMomentLimit = seconds(3);

std::string link_text(std::uint32_t from, std::uint32_t to) {
  return text("n{}->n{}", from, to);
}

// Raft tolerates duplicates of its own messages. Forwarded requests rely on TCP not to repeat them, as in etcd.
bool may_be_duplicated(std::string_view type) {
  return type != "MsgProp" && !type.starts_with("MsgReadIndex");
}

// "n1->n2 MsgApp" or "n1 apply"
std::string held_text(const sim::Subject& held) {
  if (held.kind == sim::Subject::Kind::Lane) {
    return text("n{} {}", held.owner, server::to_text(held.lane.kind));
  }
  const std::string link = link_text(held.channel.from.no, held.channel.to.no);
  return held.channel.channel == server::Channel::Append ? link + " MsgApp" : link;
}

}  // namespace

// -- faults at a chosen moment

void ScenarioGenerator::maybe_interrupt(Nanos horizon) {
  if (chance(interrupt_percent_)) interrupt(horizon);
}

void ScenarioGenerator::interrupt(Nanos horizon) {
  using enum WaitKind;
  const bool has_links = world().member_count() > 1;
  const std::array<std::uint64_t, 4> weights{has(SwarmFeature::Crashes) ? 4U : 0U,
                                             has(SwarmFeature::Favours) ? 4U : 0U,
                                             has(SwarmFeature::Cuts) && has_links ? 2U : 0U,
                                             has(SwarmFeature::Delays) && has_links ? 3U : 0U};
  const std::size_t fault = pick_weighted(weights);
  if (fault == weights.size() || is_over()) return;
  const auto moments = upcoming_moments(world(), horizon, player_.work());
  const UpcomingMoment* moment = nullptr;
  if (fault < 2) {
    moment = choose_moment(moments, {Point});
  } else if (fault == 2) {
    moment = choose_moment(moments, {Candidate, Term, Last, Commit});
  } else {
    moment = choose_moment(moments, {Message});
  }
  if (moment == nullptr) return;
  if (fault == 0) crash_at(*moment);
  if (fault == 1) pause_at(*moment);
  if (fault == 2) cut_at(*moment);
  if (fault == 3) disturb_message(moment->condition);
}

const UpcomingMoment* ScenarioGenerator::choose_moment(const std::vector<UpcomingMoment>& moments,
                                                       std::initializer_list<WaitKind> kinds) {
  std::vector<std::uint64_t> weights;
  for (const UpcomingMoment& moment : moments) {
    const WaitCondition& condition = moment.condition;
    std::uint64_t weight = std::ranges::count(kinds, condition.kind) > 0 ? 1 : 0;
    if (!moment.is_routine) weight *= 6;
    // These matter, but they follow every write and would crowd out the others.
    const bool is_common = condition.name.starts_with("commit.") ||
                           condition.name == "raft.wal-sync" || condition.name == "apply.take-tx";
    if (!moment.is_routine && !is_common) weight *= 3;
    if (condition.member == victim_ || condition.peer == victim_) weight *= 3;
    weights.push_back(weight);
  }
  const std::size_t at = pick_weighted(weights);
  return at < moments.size() ? &moments[at] : nullptr;
}

const UpcomingMoment* ScenarioGenerator::choose_point_of(std::uint32_t member,
                                                         std::vector<UpcomingMoment>& moments) {
  std::erase_if(moments, [&](const UpcomingMoment& one) { return one.condition.member != member; });
  return choose_moment(moments, {WaitKind::Point});
}

void ScenarioGenerator::crash_at(const UpcomingMoment& moment) {
  const std::uint32_t member = moment.condition.member;
  if (!play({.command = crash_command(member), .wait = moment.condition, .limit = kMomentLimit})) {
    return;
  }
  if (chance(15)) return;
  command(text("restart n{}", member));
  if (!has(FuzzArea::Elections)) wait({WaitKind::Settled}, seconds(3));
}

void ScenarioGenerator::pause_at(const UpcomingMoment& moment) {
  const std::string lane = text("n{} {}", moment.condition.member, server::to_text(moment.lane));
  if (!play({.command = "hold " + lane, .wait = moment.condition, .limit = kMomentLimit})) return;
  if (moment.condition.name == "handler.refresh") return prolong_renewal(moment.condition.member);
  if (chance(20)) return;
  idle(has(FuzzArea::Leases) && chance(40)
           ? seconds(4)
           : one_of({millis(10), millis(110), millis(110), millis(110)}));
  if (has(SwarmFeature::Crashes) && chance(65)) reboot(moment.condition.member);
  if (chance(70)) command("release " + lane);
}

void ScenarioGenerator::cut_at(const UpcomingMoment& moment) {
  if (!wait(moment.condition, kMomentLimit)) return;
  const std::uint32_t member = moment.condition.member;
  if (chance(50) && leader() != 0) return isolate(leader());
  if (chance(60)) return isolate(member);
  const std::uint32_t other = any_member(member);
  command("cut " + (chance(50) ? link_text(member, other) : link_text(other, member)));
}

void ScenarioGenerator::disturb_message(const WaitCondition& message) {
  wait(message, kMomentLimit);
  const std::string which = link_text(message.member, message.peer) + " " + message.name;
  const std::uint64_t roll = pick(10);
  if (roll < 5) {
    command("hold " + which);
  } else if (roll < 6) {
    command("drop " + which);
  } else if (roll < 8 && may_be_duplicated(message.name)) {
    command("duplicate " + which);
  } else {
    command(text("delay {} {}", which, one_of({"20ms", "600ms", "2s"})));
  }
}

// -- crashes

std::string ScenarioGenerator::crash_command(std::uint32_t member) {
  const std::uint64_t roll = pick(10);
  if (roll < 3) return text("crash n{}", member);
  return roll < 8 ? text("crash n{} keep all", member)
                  : text("crash n{} keep torn {}", member, 1 + pick(2));
}

// A removed member exits, and would exit again if restarted.
bool ScenarioGenerator::is_missing(std::uint32_t member) const {
  const server::Member& one = world().member(member);
  if (one.up() || invariants::was_removed(one)) return false;
  return std::ranges::none_of(sim::all_running(world()), [&](const server::VolatileState* other) {
    return other->membership.removed().contains(one.id());
  });
}

void ScenarioGenerator::crash() {
  command(crash_command(target()));
}

void ScenarioGenerator::reboot(std::uint32_t member) {
  if (command(crash_command(member))) command(text("restart n{}", member));
}

void ScenarioGenerator::reboot_target() {
  if (chance(30)) idle(millis(110));  // the backend commits
  reboot(target());
  if (chance(interrupt_percent_ / 2)) return interrupt(millis(120));
  if (!has(FuzzArea::Elections)) wait({WaitKind::Settled}, seconds(3));
}

void ScenarioGenerator::restart_all() {
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (is_missing(no)) command(text("restart n{}", no));
  }
}

// -- links, lanes and clocks

// The member can talk but not hear, or the other way around.
void ScenarioGenerator::isolate_one_way(std::uint32_t member) {
  const bool is_deaf = chance(50);
  for (const std::uint32_t no : running(member))
    command("cut " + (is_deaf ? link_text(no, member) : link_text(member, no)));
}

void ScenarioGenerator::isolate(std::uint32_t member) {
  if (wide_chance(35)) return isolate_one_way(member);
  const bool has_company = running().size() > 3 && chance(50);
  command(text("partition n{}", member) + (has_company ? text(" n{}", any_member(member)) : ""));
}

void ScenarioGenerator::partition() {
  const std::uint32_t one = target();
  const std::uint32_t other = any_member(one);
  const std::uint64_t roll = pick(10);
  if (one == other) return;
  if (roll < 5) return isolate(one);
  if (roll < 7) {
    command(text("cut n{}<->n{}", one, other));
  } else {
    command("cut " + (chance(50) ? link_text(one, other) : link_text(other, one)));
  }
}

// A held lane models a slow disk, a busy member or a long pause. Sometimes all followers are slow.
void ScenarioGenerator::hold_lane() {
  std::string_view lane = one_of({"apply", "apply", "apply", "raft", "raft", "commit", "node"});
  if (lane == "node" && has(FuzzArea::Leases)) lane = "raft";  // leases rely on the leader's ticks
  if (has(FuzzArea::Watches) && chance(50)) lane = one_of({"sync-watchers", "stream-send"});
  if (has(FuzzArea::Storage) && chance(20)) lane = "compact";
  const std::uint32_t slow = has(FuzzArea::Leases) && chance(50) ? leader() : target();
  for (const std::uint32_t no : chance(20) ? running(leader()) : Members{slow}) {
    command(text("hold n{} {}", no, lane));
  }
}

void ScenarioGenerator::stall_target() {
  const bool picks_leader = leader() != 0 && chance(has(FuzzArea::Leases) ? 75 : 25);
  const std::uint32_t member = picks_leader ? leader() : target();
  stall(member, one_of({"raft", "raft", "apply", "apply", ""}));
}

void ScenarioGenerator::pile_up_work(std::string_view lane, bool was_leader) {
  if (was_leader && lane != "apply" && chance(70)) wait({WaitKind::Elected}, seconds(3));
  if (has(FuzzArea::Leases) && chance(80)) {
    chance(lane == "apply" ? 50 : 100) ? renew_for_a_while() : grant_lease();
  } else if (!was_leader && chance(lane == "raft" ? 60 : 10)) {
    idle(millis(10));
    change_leader();
  } else {
    play_move();
    idle(millis(10));
  }
}

// Work piles up behind a lane, or behind the whole process if none is named. A crash may interrupt the backlog.
void ScenarioGenerator::stall(std::uint32_t member, std::string_view lane,
                              const WaitCondition& from) {
  const bool was_leader = member == leader();
  const std::string what = text("n{} {}", member, lane);
  const std::string stop = lane.empty() ? text("freeze n{}", member) : "hold " + what;
  if (!play({.command = stop, .wait = from, .limit = millis(500)})) return;
  pile_up_work(lane, was_leader);
  if (has(SwarmFeature::Crashes) && chance(20)) reboot(member);
  command(lane.empty() ? text("thaw n{}", member) : "release " + what);
  if (!has(SwarmFeature::Crashes) || chance(35)) return static_cast<void>(idle(millis(10)));
  auto moments = upcoming_moments(world(), millis(5), player_.work());
  if (!lane.empty() && chance(60)) {
    std::erase_if(moments,
                  [&](const UpcomingMoment& one) { return server::to_text(one.lane) != lane; });
  }
  if (const UpcomingMoment* moment = choose_point_of(member, moments)) crash_at(*moment);
}

// A member may stop because of the fault, as etcd does, but it must not lose data.
bool ScenarioGenerator::break_disk(std::uint32_t member) {
  const std::string_view how =
      one_of({"full", "full", "full 30000", "errors", "errors db", "slow 200ms", "slow 2s"});
  return command(text("disk n{} {}", member, how));
}

void ScenarioGenerator::fail_disk() {
  const std::uint32_t member = target();
  if (!break_disk(member)) return;
  play_move();
  if (chance(25)) return;
  command(text("disk n{} ok", member));
  restart_all();
}

void ScenarioGenerator::degrade_link() {
  const std::uint32_t member = target();
  command(text("link n{} {}", member,
               one_of({"latency 5ms", "latency 300ms", "loss 30", "latency 5ms reorder 40"})));
}

void ScenarioGenerator::hold_link() {
  const std::uint32_t from = chance(60) && leader() != 0 ? leader() : any_member();
  const std::string_view type = from == leader() ? one_of({"", " MsgApp", " MsgApp"}) : "";
  for (const std::uint32_t to : chance(25) ? running(from) : Members{any_member(from)}) {
    if (to != from) command(text("hold {}{}", link_text(from, to), type));
  }
}

// Duplicates or drops one of the messages that wait on a link. A copy goes to the end, so both together reorder.
void ScenarioGenerator::disturb_queue() {
  if (world().held().empty() && leader() != 0 && world().member_count() > 1) {
    // Two entries wait on the way to every follower.
    for (const std::uint32_t no : running(leader()))
      command(text("hold {} MsgApp", link_text(leader(), no)));
    for (const char* key : {"a", "b"})
      command(text("put {} $value{}{}", key, at(leader()), admin()));
    idle(millis(10));
  }
  std::vector<sim::ChannelId> busy;
  for (const auto& [id, channel] : world().network().channels()) {
    if (id.channel != server::Channel::Calls && !channel.queue.empty()) busy.push_back(id);
  }
  if (busy.empty()) return;
  const sim::ChannelId id = busy[pick(busy.size())];
  const auto* first = get_if<raftpb::Message>(&world().network().front(id)->payload);
  if (first == nullptr || !may_be_duplicated(raftpb::to_text(first->type))) return;
  const std::string which =
      text("{} {}", link_text(id.from.no, id.to.no), raftpb::to_text(first->type));
  if (chance(80)) command("duplicate " + which);
  if (chance(30)) command("drop " + which);
  if (chance(80) && command("release " + which)) idle(millis(110));
  if (chance(70) && !world().held().empty()) command("release");
}

void ScenarioGenerator::change_clock() {
  const std::uint32_t member = target();
  if (chance(25)) {
    command(text("wallclock n{} {} 10m", member, one_of({"ahead", "behind"})));
    return;
  }
  command(text("clock n{} {}", member, one_of({0, 50, 150, 300})));
}

// -- repairs

void ScenarioGenerator::repair_one() {
  const auto& held = world().held();
  const std::array<std::uint64_t, 3> weights{world().network().cuts().empty() ? 0U : 1U,
                                             held.empty() ? 0U : 1U,
                                             running().size() < world().member_count() ? 1U : 0U};
  const std::size_t what = pick_weighted(weights);
  if (what == 0) command(chance(60) ? "heal" : text("heal n{}", any_member()));
  if (what == 1) {
    auto one = held.begin();
    for (std::uint64_t skip = pick(held.size()); skip > 0; --skip) ++one;
    command("release " + held_text(one->first));
  }
  if (what == 2) restart_all();
  if (what == weights.size()) return;
  if (chance(interrupt_percent_)) return interrupt(millis(120));
  idle(one_of({millis(10), millis(110)}));
}

// Ends all faults, but leaves crashed members down.
void ScenarioGenerator::repair_all() {
  if (!world().network().cuts().empty()) command("heal");
  if (!world().held().empty()) command("release");
  const auto clocks = world().clocks();
  for (const auto& [no, clock] : clocks) command(text("clock n{} 100", no));
  for (const sim::Action& repair : sim::repairs_of(world()))
    command(script::fault_command_of(repair));
  resume_watches();
}

}  // namespace orrery::fuzz
