#include "gui/scene/actions/delivery_preview.h"

#include "base/assert.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "narration/narration.h"

namespace orrery::scene {

std::string describe_arrival(const sim::World& world, const sim::MessageId& id) {
  const sim::Action arrival = sim::Deliver{id};
  sim::World after = world;
  try {
    if (!after.perform(arrival)) return {};
  } catch (const ContractViolation&) {
    return {};
  }
  return narration::narrate(world, arrival, after).sentence.text;
}

std::string describe_loss(const sim::World& world, const sim::MessageId& id) {
  const std::string sender = to_text(id.from);
  const sim::InFlight* in_flight = world.network().find(id);
  const auto* message =
      in_flight == nullptr ? nullptr : get_if<raftpb::Message>(&in_flight->payload);
  const raftpb::MessageType type = message == nullptr ? raftpb::MessageType::Hup : message->type;
  if (type == raftpb::MessageType::App) {
    const server::VolatileState* memory = sim::find_running(world, id.from.no);
    if (memory == nullptr) return text("{} is down and can't resend the message.", sender);
    return memory->raft.is_leader() && memory->raft.term() == message->term
               ? text("{} will retransmit it.", sender)
               : text("{} is no longer the leader and won't resend it.", sender);
  }
  if (type == raftpb::MessageType::Vote || type == raftpb::MessageType::PreVote) {
    return text("{} never receives the vote request.", to_text(id.to));
  }
  return text("{} never receives it.", to_text(id.to));
}

std::string describe_duplication(const server::Payload& payload) {
  const auto* message = get_if<raftpb::Message>(&payload);
  const bool is_new_each_time = message == nullptr || message->type == raftpb::MessageType::Prop;
  return is_new_each_time ? "Each copy is handled separately." : "The duplicate has no effect.";
}

}  // namespace orrery::scene
