#include "debugger/flow/step_flow.h"

#include <algorithm>
#include <iterator>

#include "debugger/flow/backlogs.h"

namespace orrery::flow {
namespace {

using server::LaneKind;

PhaseWork work_of(const server::VolatileState& memory, const server::LaneId& lane) {
  if (lane.kind == LaneKind::Raft && memory.raft_lane.phase == server::RaftLane::Phase::WalSync)
    return PhaseWork::Fsync;
  if (lane.kind == LaneKind::Apply && memory.apply.phase == server::ApplyLane::Phase::Change)
    return PhaseWork::Apply;
  const server::HandlerLane* handler =
      lane.kind == LaneKind::Handler ? memory.handlers.find(lane.no) : nullptr;
  if (handler == nullptr) return PhaseWork::None;
  using Phase = server::CallPhase;
  if (phase_of(*handler) == Phase::Serve || phase_of(*handler) == Phase::Read)
    return PhaseWork::Read;
  if (phase_of(*handler) == Phase::CheckPassword) return PhaseWork::CheckPassword;
  return phase_of(*handler) == Phase::Refresh ? PhaseWork::Renew : PhaseWork::None;
}

bool has_failed(const sim::World& world, const QueueScope& scope) {
  const server::VolatileState* memory = memory_at(world, scope.at);
  if (memory == nullptr || !scope.lane || !is_at_work(*memory, *scope.lane)) return false;
  if (scope.lane->kind == LaneKind::Apply) return memory->apply.error.has_value();
  if (scope.lane->kind == LaneKind::Read) return memory->read.error.has_value();
  return scope.lane->kind == LaneKind::Handler && memory->handlers.find(scope.lane->no)->error;
}

bool is_apply_loop_at(const sim::World& world, const QueueScope& scope,
                      std::initializer_list<server::ApplyLane::Phase> phases) {
  const server::VolatileState* memory = memory_at(world, scope.at);
  return memory != nullptr && scope.lane && scope.lane->kind == LaneKind::Apply &&
         std::ranges::count(phases, memory->apply.phase) > 0;
}

// A login or a membership change has no Change phase. An entry that the backend already has is only skipped.
bool has_applied_at_once(const sim::World& world, const QueueScope& scope) {
  using Phase = server::ApplyLane::Phase;
  if (!is_apply_loop_at(world, scope, {Phase::Applied, Phase::Commit})) return false;
  const server::VolatileState& memory = *memory_at(world, scope.at);
  return memory.applying == memory.applied + 1;
}

bool is_down(const sim::World& world, const server::Address& at) {
  return at.kind == server::Address::Kind::Member && memory_at(world, at) == nullptr;
}

LossReason why_not_sent(const sim::World& world, const server::Packet& packet) {
  if (world.network().drops(packet.from, packet.to)) return LossReason::CutLink;
  if (is_down(world, packet.to)) {
    return world.config().settings.members.others_outside ? LossReason::OtherProcess
                                                          : LossReason::ReceiverDown;
  }
  return world.network().is_reset(packet) ? LossReason::ConnectionClosed : LossReason::LossyLink;
}

class PacketFlow {
 public:
  PacketFlow(const sim::World& after, const sim::Action& action, StepFlow& flow)
      : world_(after), action_(action), flow_(flow) {}

  void add(const sim::Network& before, const std::vector<server::Packet>& sent) {
    const sim::ChannelState none;
    difference(
        before.channels(), world_.network().channels(),
        [&](const sim::ChannelId& id, const sim::ChannelState* was, const sim::ChannelState* is) {
          compare(id, was == nullptr ? none : *was, is == nullptr ? none : *is);
        });
    for (const server::Packet& packet : sent) add_sent(packet);
    // No code has sent a duplicate.
    for (const auto& [channel, one] : entered_)
      flow_.put.push_back(packet_item(world_, channel, one.number, one.payload));
  }

 private:
  void compare(const sim::ChannelId& id, const sim::ChannelState& was,
               const sim::ChannelState& is) {
    std::size_t kept = is.queue.size();
    while (kept > 0 && is.queue[kept - 1].number > was.sent) --kept;
    for (std::size_t i = kept; i < is.queue.size(); ++i) entered_.emplace_back(id, is.queue[i]);
    for (std::size_t i = 0, gone = 0; gone + kept < was.queue.size(); ++i) {
      const sim::InFlight& one = was.queue[i];
      if (i - gone < kept && is.queue[i - gone].number == one.number) continue;
      ++gone;
      add_gone({id.from, id.to, id.channel, one.number},
               packet_item(world_, id, one.number, one.payload));
    }
  }

  void add_gone(const sim::MessageId& id, WorkItem item) {
    const auto* deliver = get_if<sim::Deliver>(&action_);
    const bool has_receiver = !is_down(world_, id.to);
    if (deliver != nullptr && deliver->message == id) {
      flow_.taken.push_back(item);
      if (has_receiver || flow_.stopped != 0) return;
    }
    LossReason reason = has_receiver ? LossReason::ConnectionClosed : LossReason::ReceiverDown;
    if (holds_alternative<sim::Drop>(action_)) reason = LossReason::Dropped;
    if (holds_alternative<sim::Cut>(action_)) reason = LossReason::CutLink;
    flow_.lost.push_back({std::move(item), reason});
  }

  void add_sent(const server::Packet& packet) {
    const auto found = std::ranges::find_if(entered_, [&](const auto& one) {
      return one.first.from == packet.from && one.first.to == packet.to &&
             one.second.payload == packet.payload;
    });
    if (found != entered_.end()) {
      flow_.put.push_back(packet_item(world_, found->first, found->second.number, packet.payload));
      entered_.erase(found);
      return;
    }
    WorkItem item =
        packet_item(world_, {packet.from, packet.to, packet.channel}, 0, packet.payload);
    item.group += flow_.put.size();  // it has no number to tell it from the others
    flow_.put.push_back(item);
    flow_.lost.push_back({std::move(item), why_not_sent(world_, packet)});
  }

  const sim::World& world_;    // not state: lives for one call
  const sim::Action& action_;  // not state
  StepFlow& flow_;             // not state
  std::vector<std::pair<sim::ChannelId, sim::InFlight>> entered_;
};

// Appends the items of `own` that `other` lacks, and those that stand for the lane itself.
void add_moved(const std::vector<WorkItem>& own, const std::vector<WorkItem>& other,
               const QueueScope& scope, std::vector<WorkItem>& out) {
  const auto is_held = [&](const WorkItem& item) {
    return scope.lane && is_held_by(item, *scope.lane);
  };
  for (WorkItem& item : without(own, other)) {
    if (!is_held(item)) out.push_back(std::move(item));
  }
  std::ranges::copy_if(own, std::back_inserter(out), is_held);
}

std::uint32_t member_at_risk(const sim::Action& action, const QueueScope& scope) {
  if (const auto* crash = get_if<sim::Crash>(&action)) return crash->member;
  if (const auto* install = get_if<sim::Install>(&action)) return install->member;
  return scope.at.kind == server::Address::Kind::Member ? scope.at.no : 0;
}

}  // namespace

bool StepFlow::takes(const WorkItem& item) const {
  return std::ranges::any_of(taken, [&](const WorkItem& one) { return one.overlaps(item); });
}

bool StepFlow::puts(const WorkItem& item) const {
  return std::ranges::any_of(put, [&](const WorkItem& one) { return one.overlaps(item); });
}

std::optional<LossReason> StepFlow::loses(const WorkItem& item) const {
  if (item.queue != Queue::Network && item.at == server::member_address(stopped) && !takes(item))
    return LossReason::MemberStopped;
  const auto found =
      std::ranges::find_if(lost, [&](const Loss& one) { return one.item.overlaps(item); });
  return found == lost.end() ? std::nullopt : std::optional(found->reason);
}

std::optional<StepFlow> perform_with_flow(sim::World& world, const sim::Action& action) {
  StepFlow out{.goroutine = goroutine_of(action), .subject = trace::subject_of(world, action)};
  QueueScope scope = scope_of(world, action);
  std::vector<WorkItem> before = items_outside_backlogs(world, scope);
  const Backlogs backlogs(world, scope);
  const CallsBefore calls(world, scope.at);
  const sim::Network network = world.network();
  const server::Address member = server::member_address(member_at_risk(action, scope));
  const bool was_up = !is_down(world, member);
  const bool had_failed = has_failed(world, scope);
  const bool begins_entry = is_apply_loop_at(world, scope, {server::ApplyLane::Phase::Begin});
  if (scope.lane && was_up) out.work = work_of(*memory_at(world, scope.at), *scope.lane);

  std::vector<server::Packet> sent;
  if (!world.perform_guarded(action, nullptr, nullptr, &sent)) return std::nullopt;

  out.when = world.now();
  if (was_up && is_down(world, member)) out.stopped = member.no;
  if (begins_entry && has_applied_at_once(world, scope)) out.work = PhaseWork::Apply;
  if (!had_failed && has_failed(world, scope)) out.work = PhaseWork::Refuse;
  PacketFlow(world, action, out).add(network, sent);
  calls.add_changed(world, scope, before);
  std::vector<WorkItem> after = items_outside_backlogs(world, scope);
  backlogs.add_changes(Backlogs(world, scope), before, after);
  sort_items(before);
  sort_items(after);
  add_moved(before, out.stopped == 0 ? after : before, scope, out.taken);
  add_moved(after, before, scope, out.put);
  return out;
}

}  // namespace orrery::flow
