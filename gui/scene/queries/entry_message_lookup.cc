#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {

const raftpb::Entry* entry_at(const server::VolatileState* memory, std::uint64_t index) {
  if (memory == nullptr) return nullptr;
  const raft::Log& log = memory->raft.log();
  if (Index(index) < log.first_index() || Index(index) > log.last_index()) return nullptr;
  return &log.at(Index(index));
}

std::vector<MessageInFlight> all_in_flight(const sim::World& world) {
  std::vector<MessageInFlight> out;
  for (const auto& [channel, state] : world.network().channels()) {
    const std::size_t first = out.size();
    for (const sim::InFlight& message : state.queue) {
      out.push_back({.id = {channel.from, channel.to, channel.channel, message.number},
                     .message = &message,
                     .is_first = out.size() == first});
    }
  }
  return out;
}

Ref message_ref(const sim::MessageId& id) {
  const bool is_for_member = id.to.kind == server::Address::Kind::Member;
  return {
      .kind = Ref::Kind::Message, .member = is_for_member ? id.to.no : 0, .text = sim::to_text(id)};
}

Ref revision_ref(std::uint32_t member, std::int64_t revision, std::string key) {
  return {Ref::Kind::Revision, member, static_cast<std::uint64_t>(revision), std::move(key)};
}

}  // namespace orrery::scene
