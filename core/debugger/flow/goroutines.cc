#include "debugger/flow/goroutines.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "base/text.h"
#include "debugger/flow/queues.h"
#include "narration/plain_names.h"
#include "trace/blocker.h"
#include "trace/step_event.h"

namespace orrery::flow {
namespace {

using server::LaneKind;

struct NamedWait {
  LaneKind lane;
  std::string_view phase;
  std::string_view object;
};

// The common waits, in fewer words than their traced conditions have.
constexpr auto kNamedWaits = std::to_array<NamedWait>({
    {LaneKind::Raft, "take-ready", "a Ready"},
    {LaneKind::Apply, "begin", "a committed entry"},
    {LaneKind::Read, "send-read-index", "a linearizable read"},
    {LaneKind::Read, "wait-index", "the read index"},
    {LaneKind::Read, "wait-applied", "the apply loop"},
    {LaneKind::Handler, "propose", "a leader"},
    {LaneKind::Handler, "wait-apply", "its entry to be applied"},
    {LaneKind::Handler, "wait-read", "the read loop"},
    {LaneKind::Handler, "wait-peer", "the leader's response"},
});

std::string wait_for(const GoroutineState& state, const GuardRecord& guard) {
  // A lock or a failpoint can hold up any phase.
  if (!guard.file.starts_with("core/cluster/server/") ||
      guard.file.starts_with("core/cluster/server/simulator/"))
    return "waits until " + guard.description;
  const auto named = std::ranges::find_if(kNamedWaits, [&](const NamedWait& one) {
    return one.lane == state.goroutine.lane.kind && one.phase == state.phase;
  });
  return named == kNamedWaits.end() ? "waits until " + guard.description
                                    : text("waits for {}", named->object);
}

// Of a send loop's select, the case that is ready, or else the one that has work.
server::LaneId leading_case(const server::Member& member, server::LaneId lane) {
  if (lane.kind != LaneKind::StreamSend) return lane;
  const auto with = [&](server::SendCase choice) {
    return server::LaneId{lane.kind, lane.no, static_cast<std::uint8_t>(choice)};
  };
  const watch::Stream& stream = member.running().streams.find(lane.no)->stream;
  if (!stream.outbox.empty()) return with(server::SendCase::Response);
  return with(stream.control.empty() ? server::SendCase::Event : server::SendCase::Control);
}

std::string own_name(const server::VolatileState& memory, const server::LaneId& lane) {
  if (lane.kind == LaneKind::Handler)
    return text("{} handler", call_name(memory.handlers.find(lane.no)->request));
  return std::string(short_name(lane.kind));
}

trace::Obstacle obstacle_before(const sim::World& world, const Goroutine& goroutine) {
  const std::uint32_t member = goroutine.at.no;
  trace::Obstacle own = trace::lane_obstacle(world, member, goroutine.lane);
  const server::VolatileState& memory = world.member(member).running();
  const LaneKind kind = goroutine.lane.kind;
  if (!own.empty() || !is_at_work(memory, goroutine.lane)) return own;
  if (kind == LaneKind::Read && memory.read.phase == server::ReadLane::Phase::WaitApplied)
    return trace::apply_obstacle(world, member, memory.read.index);
  return kind == LaneKind::Read || kind == LaneKind::Handler ? trace::leader_obstacle(world, member)
                                                             : own;
}

}  // namespace

Goroutine lane_goroutine(std::uint32_t member, server::LaneId lane) {
  lane.choice = 0;
  return {Goroutine::Kind::Lane, server::member_address(member), lane};
}

Goroutine goroutine_of(const sim::Action& action) {
  using Kind = Goroutine::Kind;
  if (const auto* run = get_if<sim::RunLane>(&action))
    return lane_goroutine(run->member, run->lane);
  if (const auto* one = get_if<sim::Restart>(&action))
    return {Kind::Start, server::member_address(one->member)};
  if (const auto* one = get_if<sim::Join>(&action))
    return {Kind::Start, server::member_address(one->member)};
  if (const auto* one = get_if<sim::MemberFault>(&action))
    return {Kind::None, server::member_address(one->member)};
  const server::Address at = trace::place_of_action(action);
  if (at.kind == server::Address::Kind::Client) return {Kind::Client, at};
  const auto* deliver = get_if<sim::Deliver>(&action);
  return deliver == nullptr ? Goroutine()
                            : Goroutine{Kind::Receiver, at, {}, deliver->message.from};
}

const server::VolatileState* memory_at(const sim::World& world, const server::Address& at) {
  const bool exists =
      at.kind == server::Address::Kind::Member && at.no >= 1 && at.no <= world.member_count();
  return exists && world.config().program.empty() && world.member(at.no).up()
             ? &world.member(at.no).running()
             : nullptr;
}

bool is_alive(const sim::World& world, const Goroutine& goroutine) {
  if (goroutine.kind == Goroutine::Kind::Client) return true;
  const server::VolatileState* memory = memory_at(world, goroutine.at);
  if (memory == nullptr) return false;
  if (goroutine.kind != Goroutine::Kind::Lane) return goroutine.kind == Goroutine::Kind::Receiver;
  const server::LaneId& lane = goroutine.lane;
  if (lane.kind == LaneKind::Handler) return memory->handlers.contains(lane.no);
  if (lane.kind == LaneKind::Transport)
    return memory->connections.contains(static_cast<std::uint32_t>(lane.no));
  return lane.kind < LaneKind::Handler || memory->streams.contains(lane.no);
}

std::string_view call_name(const rpc::Request& request) {
  return holds_alternative<rpc::RangeRequest>(request) ? "get" : server::name_of(request);
}

std::string_view short_name(LaneKind lane) {
  if (lane == LaneKind::SyncWatchers) return "catch-up loop";
  if (lane == LaneKind::SyncVictims) return "victim loop";
  if (lane == LaneKind::Commit) return "commit loop";
  return lane == LaneKind::Handler ? "handler" : narration::plain_lane_name(lane);
}

std::string to_text(const Goroutine& goroutine) {
  if (goroutine.at.no == 0) return "the simulator";
  const std::string owner = server::to_text(goroutine.at);
  return goroutine.kind == Goroutine::Kind::Lane
             ? text("{}'s {}", owner, short_name(goroutine.lane.kind))
             : owner;
}

GoroutineState state_of(const sim::World& world, const Goroutine& goroutine) {
  using enum GoroutineState::Status;
  const server::Member& member = world.member(goroutine.at.no);
  const server::LaneId lane = leading_case(member, goroutine.lane);
  std::vector<GuardRecord> guards;
  server::Readiness ready =
      with_conditions(guards, [&] { return server::readiness(member, lane); });
  std::erase_if(guards, [](const GuardRecord& guard) { return guard.held || guard.ignored; });
  // The commit loop asks for the lock only at its tick.
  const server::CommitLane& commit = member.running().commit;
  if (lane.kind == LaneKind::Commit && !commit.commit &&
      commit.next > world.clock_of(member.no())) {
    guards.clear();
    ready = server::ready_at(commit.next);
  }
  const bool awaits_lock = !guards.empty() && guards.back().file.ends_with("/locks.cc");
  const bool has_work = awaits_lock || lane.choice != 0 || is_at_work(member.running(), lane);
  GoroutineState out{goroutine,
                     has_work ? Waiting : Idle,
                     own_name(member.running(), lane),
                     server::position_of(member, lane),
                     {}};
  out.is_timed = ready.enabled && ready.due != Nanos(0);
  out.awaits_disk = out.is_timed && guards.empty() && out.phase.contains("sync");
  if (member.faults().paused ||
      world.held().contains(
          sim::Subject{.kind = sim::Subject::Kind::Lane, .owner = member.no(), .lane = lane})) {
    out.status = Stopped;
    out.text = member.faults().paused ? "is paused" : "is held";
  } else if (ready.enabled && ready.due <= world.clock_of(member.no())) {
    out.status = Ready;
    out.text = "is ready to run";
  } else if (!guards.empty()) {
    out.text = wait_for(out, guards.back());
  } else if (out.is_timed) {
    out.text = out.awaits_disk ? "waits for its fsync" : "waits for its timer";
  } else {
    out.text = "has nothing to do";
  }
  return out;
}

std::vector<GoroutineState> goroutines_of(const sim::World& world, std::uint32_t member,
                                          std::size_t max_each) {
  std::vector<GoroutineState> out;
  if (memory_at(world, server::member_address(member)) == nullptr) return out;
  std::array<std::size_t, server::kLaneKinds> counts{};
  for (const server::LaneId& lane : server::lanes(world.member(member))) {
    if (lane.choice == 0 && ++counts.at(static_cast<std::size_t>(lane.kind)) <= max_each)
      out.push_back(state_of(world, lane_goroutine(member, lane)));
  }
  std::ranges::stable_partition(
      out, [](const GoroutineState& one) { return one.goroutine.lane.kind == LaneKind::Handler; });
  return out;
}

std::string wait_sentence(const sim::World& world, const Goroutine& goroutine) {
  const std::string name = to_text(goroutine);
  if (!is_alive(world, goroutine)) return text("{} has ended.", name);
  if (goroutine.kind == Goroutine::Kind::Client)
    return text("{} waits for a response or for your next command.", name);
  if (goroutine.kind == Goroutine::Kind::Receiver) {
    return trace::with_obstacle(
               text("{} waits for a message from {}", name, server::to_text(goroutine.from)),
               trace::link_obstacle(world, goroutine.from, goroutine.at))
        .text;
  }
  const GoroutineState state = state_of(world, goroutine);
  const std::string fact = text("{} {}", name, state.text);
  return state.status == GoroutineState::Status::Stopped
             ? fact + "."
             : trace::with_obstacle(fact, obstacle_before(world, goroutine)).text;
}

}  // namespace orrery::flow
