#include "search/fuzz/wait_condition.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/language/text/duration.h"
#include "sim/heartbeats.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/world_lookups.h"

namespace orrery::fuzz {
namespace {

using server::LaneKind;

constexpr std::uint64_t kMaxStepsAhead = 400;

// Returns 0 for a member that is down.
std::uint64_t gauge_of(const sim::World& world, std::uint32_t member, WaitKind kind) {
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return 0;
  if (kind == WaitKind::Candidate) return memory->raft.role() == raft::RoleName::Candidate ? 1 : 0;
  if (kind == WaitKind::Last) return memory->raft.log().last_index().value();
  if (kind == WaitKind::Commit) return memory->raft.log().committed().value();
  return kind == WaitKind::Applied ? memory->applied.value() : memory->raft.term().value();
}

std::string_view gauge_name(WaitKind kind) {
  if (kind == WaitKind::Last) return "last";
  if (kind == WaitKind::Commit) return "commit";
  return kind == WaitKind::Applied ? "applied" : "term";
}

bool is_in_flight(const sim::World& world, const WaitCondition& message) {
  for (const server::Channel kind :
       {server::Channel::Append, server::Channel::General, server::Channel::Snapshot}) {
    const sim::ChannelState* channel = world.network().channels().find(sim::ChannelId{
        server::member_address(message.member), server::member_address(message.peer), kind});
    if (channel == nullptr) continue;
    for (const sim::InFlight& one : channel->queue) {
      if (script::has_type(one.payload, message.name)) return true;
    }
  }
  return false;
}

bool is_next_at(const sim::World& world, std::uint32_t member, const server::CrashPoint& point) {
  const auto next = world.next();
  const auto* run = next ? get_if<sim::RunLane>(&*next) : nullptr;
  return run != nullptr && run->member == member &&
         server::is_at(world.member(member), run->lane, point, world.config().settings);
}

bool is_routine_point(std::string_view name) {
  constexpr auto kOfEveryPut = std::to_array<std::string_view>(
      {"handler.admit", "handler.propose", "handler.wait-apply", "handler.answer",
       "raft.take-ready", "raft.leader-send", "raft.wal-write", "raft.append", "raft.advance",
       "apply.begin", "apply.change", "apply.notify", "apply.end", "apply.applied", "apply.wake",
       "apply.decide", "commit.idle"});
  return std::ranges::find(kOfEveryPut, name) != kOfEveryPut.end();
}

class MomentCollector {
 public:
  explicit MomentCollector(sim::World start) : start_(std::move(start)) {}

  void before(const sim::World& world, const sim::Action& action) {
    if (const auto* run = get_if<sim::RunLane>(&action)) add_point(world, *run);
    if (const auto* deliver = get_if<sim::Deliver>(&action)) add_message(world, deliver->message);
  }

  void after(const sim::World& world, const sim::Action& action) {
    const auto* run = get_if<sim::RunLane>(&action);
    const auto* deliver = get_if<sim::Deliver>(&action);
    if (run != nullptr) add_gauges(world, run->member);
    if (deliver != nullptr && deliver->message.to.kind == server::Address::Kind::Member) {
      add_gauges(world, deliver->message.to.no);
    }
  }

  std::vector<UpcomingMoment> take() { return std::move(moments_); }

 private:
  bool is_new(WaitKind kind, std::uint32_t member, std::uint64_t detail) {
    const std::uint64_t key = combine(combine(static_cast<std::uint64_t>(kind), member), detail);
    const auto at = std::ranges::lower_bound(seen_, key);
    if (at != seen_.end() && *at == key) return false;
    seen_.insert(at, key);
    return true;
  }

  void add_point(const sim::World& world, const sim::RunLane& run) {
    constexpr std::string_view kInCommit = "commit: ";
    const LaneKind lane = run.lane.kind;
    if (lane == LaneKind::Node) return;
    const std::string phase = server::position_of(world.member(run.member), run.lane);
    const std::uint64_t detail = combine(static_cast<std::uint64_t>(lane), digest_bytes(phase));
    if (!is_new(WaitKind::Point, run.member, detail)) return;
    std::string name = phase.starts_with(kInCommit) ? "commit." + phase.substr(kInCommit.size())
                                                    : text("{}.{}", server::to_text(lane), phase);
    if (const std::size_t colon = name.find(": "); colon != std::string::npos)
      name.replace(colon, 2, "-");
    const bool is_routine = is_routine_point(name);
    moments_.push_back({{WaitKind::Point, run.member, 0, std::move(name)}, lane, is_routine});
  }

  void add_message(const sim::World& world, const sim::MessageId& id) {
    const auto* message = get_if<raftpb::Message>(&world.network().find(id)->payload);
    if (message == nullptr) return;
    const std::uint64_t detail = combine(id.to.no, static_cast<std::uint64_t>(message->type));
    if (!is_new(WaitKind::Message, id.from.no, detail)) return;
    const std::string type(raftpb::to_text(message->type));
    moments_.push_back({{WaitKind::Message, id.from.no, id.to.no, type},
                        {},
                        sim::is_heartbeat(*message) && message->context.empty()});
  }

  void add_gauges(const sim::World& world, std::uint32_t member) {
    using enum WaitKind;
    for (const WaitKind kind : {Candidate, Term, Last, Commit, Applied}) {
      if (gauge_of(world, member, kind) <= gauge_of(start_, member, kind)) continue;
      if (is_new(kind, member, 0)) moments_.push_back({{kind, member}});
    }
  }

  sim::World start_;
  std::vector<std::uint64_t> seen_;  // sorted
  std::vector<UpcomingMoment> moments_;
};

}  // namespace

WaitTest::WaitTest(WaitCondition condition, const sim::World& start)
    : condition_(std::move(condition)), leader_(sim::leader_number(start)) {
  const WaitKind kind = condition_.kind;
  is_possible_ = std::max(condition_.member, condition_.peer) <= start.member_count() &&
                 (condition_.member == 0 || start.member(condition_.member).up());
  if (kind == WaitKind::Elected) {
    before_ = gauge_of(start, leader_, WaitKind::Term);
  } else if (kind == WaitKind::Campaign) {
    for (std::uint32_t no = 1; no <= start.member_count(); ++no) {
      terms_.push_back(gauge_of(start, no, WaitKind::Term));
    }
  } else if (kind == WaitKind::Point) {
    auto point = server::find_crash_point(condition_.name);
    is_possible_ = is_possible_ && point.has_value();
    if (point) point_ = *std::move(point);
  } else if (kind != WaitKind::Candidate) {
    before_ = gauge_of(start, condition_.member, kind);
  }
}

std::uint32_t WaitTest::new_candidate(const sim::World& world) const {
  for (std::uint32_t no = 1; no <= terms_.size(); ++no) {
    const bool is_candidate = gauge_of(world, no, WaitKind::Candidate) > 0;
    if (is_candidate && gauge_of(world, no, WaitKind::Term) > terms_[no - 1]) return no;
  }
  return 0;
}

bool WaitTest::is_met(const sim::World& world) const {
  switch (condition_.kind) {
    case WaitKind::None: return true;
    case WaitKind::Time:
    case WaitKind::Steps: return false;
    case WaitKind::Settled: return invariants::is_settled(world);
    case WaitKind::Elected:
      return gauge_of(world, sim::leader_number(world), WaitKind::Term) > before_;
    case WaitKind::Campaign: return new_candidate(world) != 0;
    case WaitKind::Message: return is_in_flight(world, condition_);
    case WaitKind::Point: return is_next_at(world, condition_.member, point_);
    case WaitKind::Candidate:
    case WaitKind::Term:
    case WaitKind::Last:
    case WaitKind::Commit:
    case WaitKind::Applied: break;
  }
  return gauge_of(world, condition_.member, condition_.kind) > before_;
}

std::string WaitTest::text_at(const sim::World& world, Nanos limit) const {
  const auto& [kind, member, peer, name, count] = condition_;
  if (kind == WaitKind::Time) return "run " + script::duration_text(limit);
  if (kind == WaitKind::Steps) return text("step {}", count);
  if (kind == WaitKind::Settled) return "settle";
  std::string condition = text("n{}.{} > {}", member, gauge_name(kind), before_);
  if (kind == WaitKind::Candidate) condition = text("n{}.role == candidate", member);
  if (kind == WaitKind::Message) condition = text("messages(n{}->n{}, {}) > 0", member, peer, name);
  if (kind == WaitKind::Campaign) {
    const std::uint32_t no = new_candidate(world);
    condition = text("n{0}.role == candidate and n{0}.term > {1}", no, terms_[no - 1]);
  }
  if (kind == WaitKind::Elected) {
    const std::uint32_t leader = sim::leader_number(world);
    condition = text("leader == n{}", leader);
    if (leader == leader_) condition += text(" and n{}.term > {}", leader, before_);
  }
  return text("until {} within {}", condition, script::duration_text(limit));
}

std::vector<UpcomingMoment> upcoming_moments(sim::World world, Nanos horizon, std::uint64_t& work) {
  MomentCollector collector(world);
  const Nanos end = world.now() + horizon.value();
  for (std::uint64_t steps = 0; steps < kMaxStepsAhead; ++steps, ++work) {
    const auto next = world.next();
    if (!next || *world.next_due() > end) break;
    collector.before(world, *next);
    if (!world.perform(*next)) break;
    collector.after(world, *next);
  }
  return collector.take();
}

}  // namespace orrery::fuzz
