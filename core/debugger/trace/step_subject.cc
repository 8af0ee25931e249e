#include "trace/step_subject.h"

#include "narration/sentence_conditions.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

StepSubject subject_of_call(const server::Address& caller, std::uint64_t call) {
  if (caller.kind != server::Address::Kind::Client) return {};
  return {.client = caller.no, .call = call};
}

StepSubject subject_of_packet(const sim::World& world, const sim::MessageId& id) {
  const sim::InFlight* packet = world.network().find(id);
  if (packet == nullptr) return {};
  if (const auto* request = get_if<server::CallRequest>(&packet->payload))
    return subject_of_call(id.from, request->call);
  const auto* answer = get_if<server::CallAnswer>(&packet->payload);
  return answer == nullptr ? StepSubject() : subject_of_call(id.to, answer->call);
}

StepSubject subject_of_apply_loop(const server::ApplyLane& lane) {
  const raftpb::Entry* entry = narration::current_entry(lane);
  if (entry == nullptr || lane.install || lane.phase > server::ApplyLane::Phase::Wake) return {};
  if (!lane.jobs.front()->snapshot.empty() && lane.jobs.front()->no > lane.installed_job) return {};
  StepSubject out{.entry = {entry->term, entry->index}};
  if (lane.phase == server::ApplyLane::Phase::SendWatch)
    out.watcher = lane.notify.sends.front().who;
  return out;
}

StepSubject subject_of_lane(const server::VolatileState& memory, const server::LaneId& lane) {
  using enum server::LaneKind;
  if (lane.kind == Apply) return subject_of_apply_loop(memory.apply);
  if (lane.kind == SyncWatchers || lane.kind == SyncVictims)
    return {.watcher = watcher_in_turn(memory)};
  if (lane.kind == Lease && !memory.lease_lane.expired.empty())
    return {.lease = memory.lease_lane.expired.front()};
  const server::HandlerLane* handler =
      lane.kind == Handler ? memory.handlers.find(lane.no) : nullptr;
  return handler == nullptr || handler->is_own() ? StepSubject()
                                                 : subject_of_call(handler->client, handler->call);
}

}  // namespace

StepSubject subject_of(const sim::World& world, const sim::Action& action) {
  if (const auto* deliver = get_if<sim::Deliver>(&action))
    return subject_of_packet(world, deliver->message);
  if (const auto* late = get_if<sim::ClientTimeout>(&action))
    return {.client = late->client, .call = late->call};
  const auto* run = get_if<sim::RunLane>(&action);
  const server::VolatileState* memory =
      run == nullptr ? nullptr : sim::find_running(world, run->member);
  if (memory == nullptr) return {};
  StepSubject out = subject_of_lane(*memory, run->lane);
  out.member = run->member;
  return out;
}

std::optional<watch::WatcherKey> watcher_in_turn(const server::VolatileState& memory) {
  const watch::SyncRound& round = memory.sync.round;
  if (!round.notices.empty()) return round.notices.front();
  if (!round.sends.empty()) return round.sends.front().who;
  if (!round.chosen.empty()) return round.chosen.front();
  const watch::VictimRound& victims = memory.victims.round;
  if (!victims.to_try.empty()) return victims.to_try.begin()->first;
  if (!victims.delivered.empty()) return victims.delivered.begin()->first;
  return std::nullopt;
}

}  // namespace orrery::trace
