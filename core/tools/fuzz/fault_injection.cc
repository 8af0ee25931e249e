// Implements the fuzzer's fault injection for members, network links and clocks.
#include <algorithm>
#include <array>

#include "script/console/show/quiescence_check.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"
#include "tools/fuzz/fuzzer.h"

namespace orrery::fuzz {
namespace {

using server::LaneKind;
using server::Member;
using sim::ChannelId;

// The lanes to stall, which model a slow disk, a busy member or a reader that stops.
constexpr std::array kStalling{LaneKind::Raft,    LaneKind::Raft,     LaneKind::Raft,
                               LaneKind::Apply,   LaneKind::Apply,    LaneKind::Commit,
                               LaneKind::Lease,   LaneKind::Snapshot, LaneKind::SnapReceive,
                               LaneKind::Compact, LaneKind::Node,     LaneKind::SyncWatchers};
// Stall durations: shorter than an election, longer than one, and longer than a lease.
// units: steps
constexpr std::array<std::uint64_t, 4> kTimeLimit{100, 800, 4'000, 12'000};

// Reports whether a snapshot is about to replace the member's backend.
bool gets_snapshot(const Member& member) {
  return !member.running().snap_receive.queue.empty();
}

// How soon a member crashes in the middle of each kind of operation.
// units: steps, on average
struct Dangers {
  std::uint64_t compacting = 0;
  std::uint64_t copied = 0;    // its file
  std::uint64_t replaced = 0;  // its store, by a snapshot
};
constexpr Dangers kUsual{.compacting = 40, .copied = 100, .replaced = 60};
constexpr Dangers kGreat{.compacting = 40, .copied = 12, .replaced = 8};

// 0 = it is in danger of nothing.
std::uint64_t danger(const server::VolatileState& run, const Dangers& dangers) {
  if (!run.compact.jobs.empty()) return dangers.compacting;
  if (run.batch_tx.owner == LaneKind::Handler) return dangers.copied;
  if (run.raft.log().unstable().has_snapshot()) return dangers.replaced;
  return 0;
}
constexpr std::array<std::uint32_t, 4> kPaces{0, 50, 150, 300};  // units: percent

constexpr Nanos kCatchUp = seconds(3);

// Until all who were added have joined.
constexpr std::uint64_t kRounds = 10;
constexpr std::uint64_t kRound = 1'500;  // longer than a client waits. units: steps

}  // namespace

void Fuzzer::inject_fault() {
  static constexpr std::array kBlows{
      TrafficEvent{SwarmFeature::Crashes, 4, &Fuzzer::crash_any_member},
      TrafficEvent{SwarmFeature::Cuts, 6, &Fuzzer::cut_or_heal},
      TrafficEvent{SwarmFeature::Stalls, 4, &Fuzzer::stall},
      TrafficEvent{SwarmFeature::Delays, 6, &Fuzzer::delay},
      TrafficEvent{SwarmFeature::Clocks, 1, &Fuzzer::turn_clock}};
  const TrafficEvent* pending_fault = choose(kBlows, 0);
  if (pending_fault == nullptr) return follow();
  (this->*pending_fault->act)();
}

// Restarts crashed members promptly, especially one that needs a snapshot, and prefers to crash a member in the
// middle of an operation.
bool Fuzzer::targeted() {
  if (!world().held().empty() && pick(time_limit_) == 0) {
    let_go();
    return true;
  }
  if (adds_members_ && pick(300) == 0 && is_reply_awaited()) {
    let_in();
    return true;
  }
  if (is_aimed_ && (stops_a_call() || stops_an_election())) return true;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (targeted_by(world().member(no))) return true;
  }
  if (world().network().cuts().empty() || pick(50) != 0 || !needs_snapshot()) return false;
  heal_all();
  return true;
}

bool Fuzzer::targeted_by(const Member& member) {
  if (!member.up()) {
    if (!is_missing(member.no()) || pick(is_soon_back() ? 60 : 400) != 0) return false;
    restart_one();
    return true;
  }
  if (features_.has(SwarmFeature::Defrags) && gets_snapshot(member) && pick(60) == 0) {
    defragment(member.no());
    return true;
  }
  return features_.has(SwarmFeature::Crashes) && endangers(member);
}

bool Fuzzer::endangers(const Member& member) {
  if (is_aimed_ && has_new_file(member) && pick(30) == 0) {
    copied_ = 0;
    crash(member.no());
    return true;
  }
  const Dangers& all = is_dangerous_ ? kGreat : kUsual;
  const std::uint64_t rare = has_news_of_votes(member.no()) ? 10 : danger(member.running(), all);
  if (rare == 0 || is_spared() || pick(rare) != 0) return false;
  died_at_ = steps();
  crash(member.no());
  return true;
}

// A fault in a newly written file shows only when it is read.
bool Fuzzer::has_new_file(const Member& member) {
  const bool copies = member.running().batch_tx.owner == LaneKind::Handler;
  if (copies) copied_ = member.no();
  return !copies && copied_ == member.no();
}

// After a targeted crash, let the member repeat and finish the interrupted operation.
bool Fuzzer::is_spared() const {
  constexpr std::uint64_t kSpared = 800;
  return is_aimed_ && died_at_ != 0 && steps() < died_at_ + kSpared;
}

// With a short log, keep members down longer, so that they need a snapshot when they return.
bool Fuzzer::is_soon_back() const {
  const bool may_be_left = !is_aimed_ || features_.has(SwarmFeature::Cuts);
  return !leaves_behind() || !may_be_left;
}

// Stalls a call midway while the rest of the world continues.
bool Fuzzer::stops_a_call() {
  if (!features_.has(SwarmFeature::Stalls) || !world().held().empty()) return false;
  const Member& member = world().member(some_member());
  if (!member.up() || member.running().handlers.empty() || pick(40) != 0) return false;
  time_limit_ = kTimeLimit[pick(kTimeLimit.size())];
  const server::LaneId call{.kind = LaneKind::Handler,
                            .no = member.running().handlers.last()->first};
  perform(sim::Hold{sim::RunLane{.member = member.no(), .lane = call}});
  return true;
}

// Partitions a candidate before it receives its votes.
bool Fuzzer::stops_an_election() {
  if (!features_.has(SwarmFeature::Cuts) || !world().network().cuts().empty()) return false;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    const server::VolatileState* run = sim::find_running(world(), no);
    const bool asks = run != nullptr && run->raft.role() == raft::RoleName::Candidate;
    if (!asks || pick(12) != 0) continue;
    cut_off(no);
    return true;
  }
  return false;
}

// Reports whether this leader knows of a new voter that has not yet learned that it votes.
bool Fuzzer::has_news_of_votes(std::uint32_t leader) const {
  if (!adds_members_) return false;
  const raft::Raft& raft = world().member(leader).running().raft;
  if (!raft.is_leader()) return false;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    const Member& member = world().member(no);
    if (!member.up() || !raft.cluster().is_voter(member.id())) continue;
    if (member.running().raft.cluster().is_learner(member.id())) return true;
  }
  return false;
}

// Reports whether a member's log ends before the leader's first retained entry.
bool Fuzzer::needs_snapshot() const {
  const std::uint32_t leader = lang::leader_number(world());
  if (leader == 0) return false;
  const raft::Log& known = world().member(leader).running().raft.log();
  return std::ranges::any_of(sim::all_running(world()), [&](const server::VolatileState* run) {
    return run->raft.log().last_index() < known.first_index();
  });
}

void Fuzzer::crash_any_member() {
  // Where danger does it, chance need not.
  if (is_aimed_ && is_dangerous_ && pick(4) != 0) return follow();
  crash(some_member());
}

void Fuzzer::crash(std::uint32_t member) {
  disk::Survivors survivors;
  // Usually only the process dies and its writes survive; occasionally the power fails.
  const std::uint64_t dice = is_aimed_ && pick(2) == 0 ? 1 : pick(3);
  if (dice == 1) survivors.writes = disk::KeepAll{};
  if (dice == 2) {
    survivors.writes = disk::KeepTorn{.pieces = static_cast<std::uint32_t>(pick(8))};
  }
  perform(sim::Crash{.member = member, .survivors = survivors});
}

// A removed member exits, and would exit again if restarted. One that was down during its removal may be replaced.
bool Fuzzer::is_missing(std::uint32_t member) const {
  const Member& one = world().member(member);
  return !one.up() && member != lost_ && !checks::was_removed(one) && !is_replaced(one);
}

// In worlds without a focus, removed members are restarted anyway.
bool Fuzzer::is_replaced(const Member& member) const {
  if (!adds_members_ || !is_aimed_) return false;
  return std::ranges::any_of(sim::all_running(world()), [&](const server::VolatileState* other) {
    return other->membership.removed().contains(member.id());
  });
}

void Fuzzer::restart_one() {
  // State that a restarted member brings back shows only after it has received the others' newest writes.
  constexpr std::uint64_t kCaughtUp = 120;  // units: steps
  if (is_aimed_) next_look_ = std::min<std::uint64_t>(next_look_, steps() + kCaughtUp);
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (is_missing(no)) return perform(sim::Restart{.member = no});
  }
}

// A member that is away long enough will need a snapshot.
bool Fuzzer::leaves_behind() const {
  return world().config().settings.snapshots.count != 0;
}

// Partitions one member from another or from all, or heals all links.
void Fuzzer::cut_or_heal() {
  const std::uint32_t count = world().member_count();
  if (!world().network().cuts().empty() || count == 1) {
    if (leaves_behind() && pick(4) != 0) return;
    return heal_all();
  }
  const std::uint32_t one = some_member();
  const auto at = server::member_address(one);
  if (!leaves_behind() && pick(3) != 0)
    return perform(sim::Cut{at, server::member_address(one % count + 1)});
  if (is_aimed_ && count > 3 && pick(2) == 0) return cut_in_two();
  cut_off(one);
}

void Fuzzer::cut_off(std::uint32_t member) {
  const auto at = server::member_address(member);
  for (std::uint32_t no = 1; no <= world().member_count() && !found(); ++no) {
    if (no == member) continue;
    perform(sim::Cut{at, server::member_address(no)});
    if (!found()) perform(sim::Cut{server::member_address(no), at});
  }
}

// Each member on one of two sides.
void Fuzzer::cut_in_two() {
  const std::uint64_t sides = pick(std::uint64_t{1} << world().member_count());
  for (std::uint32_t a = 1; a <= world().member_count(); ++a) {
    for (std::uint32_t b = 1; b <= world().member_count() && !found(); ++b) {
      if ((sides >> (a - 1) & 1U) == (sides >> (b - 1) & 1U)) continue;
      perform(sim::Cut{server::member_address(a), server::member_address(b)});
    }
  }
}

void Fuzzer::stall() {
  if (!world().held().empty() && pick(4) != 0) return follow();  // it has its time
  time_limit_ = kTimeLimit[pick(kTimeLimit.size())];
  const std::uint32_t leader = lang::leader_number(world());
  const std::uint32_t one = leader != 0 && pick(2) == 0 ? leader : some_member();
  if (world().member_count() == 1 || pick(4) != 0) {
    return perform(sim::Hold{sim::RunLane{.member = one, .lane = some_lane(one)}});
  }
  const std::uint32_t other = one % world().member_count() + 1;
  perform(sim::Hold{ChannelId{server::member_address(one), server::member_address(other),
                              pick(2) == 0 ? server::Channel::Append : server::Channel::General}});
}

// Occasionally picks the lane of the latest call, instead of one that all calls depend on.
server::LaneId Fuzzer::some_lane(std::uint32_t member) {
  const Member& one = world().member(member);
  const bool is_called = is_aimed_ && one.up() && !one.running().handlers.empty();
  if (is_called && pick(4) == 0) {
    return {.kind = LaneKind::Handler, .no = one.running().handlers.last()->first};
  }
  return {.kind = kStalling[pick(kStalling.size())]};
}

// Delays the messages on a random channel, by less than a tick or by more than an election timeout.
void Fuzzer::delay() {
  const auto& channels = world().network().channels();
  if (channels.empty()) return;
  std::uint64_t skip = pick(channels.size());
  for (const auto& [id, channel] : channels) {
    if (skip-- != 0) continue;
    if (channel.queue.empty()) return follow();
    const sim::MessageId message{id.from, id.to, id.channel, channel.queue.front().number};
    const std::uint64_t most = pick(4) == 0 ? 3'000 : 80;
    return perform(
        sim::Delay{.message = message, .by = millis(1 + static_cast<std::int64_t>(pick(most)))});
  }
}

void Fuzzer::turn_clock() {
  const std::uint32_t one = some_member();
  const sim::Clock* clock = world().clocks().find(one);
  const bool is_right = clock == nullptr || clock->pace() == sim::kRightPace;
  perform(sim::SetClock{.member = one,
                        .pace = is_right ? kPaces[pick(kPaces.size())] : sim::kRightPace});
}

void Fuzzer::heal_all() {
  while (!found() && !world().network().cuts().empty()) {
    const auto link = world().network().cuts().begin()->first;
    perform(sim::HealLink{link.first, link.second});
  }
}

// Releases everything that is held.
void Fuzzer::let_go() {
  while (!found() && !world().held().empty()) {
    const sim::Subject subject = world().held().begin()->first;
    if (subject.kind == sim::Subject::Kind::Message) {
      perform(sim::ReleaseHold{subject.channel});
    } else {
      perform(sim::ReleaseHold{sim::RunLane{.member = subject.owner, .lane = subject.lane}});
    }
  }
}

// Reports whether a member has been added to the cluster but has not started yet.
bool Fuzzer::is_reply_awaited() const {
  const server::VolatileState* run = is_aimed_ ? sim::find_furthest(world()) : any_member();
  if (run == nullptr) return false;
  return std::ranges::any_of(run->membership.list(),
                             [](const rpc::Member& one) { return one.name.empty(); });
}

// Starts an added member, in place of a removed one or under the next number.
void Fuzzer::let_in() {
  const std::uint32_t count = world().member_count();
  for (std::uint32_t no = 1; no <= count + 1 && !found(); ++no) {
    if (no <= count && (world().member(no).up() || is_missing(no))) continue;
    perform(sim::Join{.member = no});
  }
}

// A majority goes on without the one that led.
void Fuzzer::lose_leader() {
  const std::uint32_t leader = lang::leader_number(world());
  if (!is_aimed_ || !features_.has(SwarmFeature::Crashes) || leader == 0 || is_reply_awaited())
    return;
  if (world().member(leader).running().membership.voters() < 3) return;
  if (!has_news_of_votes(leader) && pick(4) != 0) return;
  crash(leader);
  lost_ = leader;
}

// Stops all faults and starts all members. Returns false if that violates an invariant.
bool Fuzzer::set_right() {
  lose_leader();
  heal_all();
  let_go();
  for (std::uint32_t no = 1; no <= world().member_count() && !found(); ++no) {
    const sim::Clock* clock = world().clocks().find(no);
    if (clock != nullptr && clock->pace() != sim::kRightPace) {
      perform(sim::SetClock{.member = no, .pace = sim::kRightPace});
    }
    if (!found() && is_missing(no)) perform(sim::Restart{.member = no});
  }
  if (adds_members_) let_all_in();
  catch_up();
  // A delayed request may have added a member since then.
  if (adds_members_) let_all_in();
  return !found();
}

// Gives stalled work, such as revoking an expired lease, time to finish.
void Fuzzer::catch_up() {
  const Nanos until = world().now() + kCatchUp.value();
  while (!found()) {
    const auto due = world().next_due();
    if (!due || *due > until) return;
    perform(*world().next());
  }
}

// Steps until no reply is awaited, including replies to requests that are still in flight.
void Fuzzer::let_all_in() {
  for (std::uint64_t round = 0; round < kRounds && !found(); ++round) {
    if (is_reply_awaited()) {
      let_in();
    } else if (round > 0 && !lang::why_unsettled(world())) {
      return;
    }
    for (std::uint64_t i = 0; i < kRound && !found(); ++i) {
      const auto next = world().next();
      if (next) perform(*next);
    }
  }
}

}  // namespace orrery::fuzz
