// StepScene: a step as the finders see it: both worlds, and whom it happened to.
//   used by: sentence_rule.h, see/*.cc    uses: sim
//   note:    lives within one call of tell(): never part of a world.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/world.h"

namespace orrery::narration {

struct StepScene {
  StepScene(const sim::World& world_before, const sim::Action& what, const sim::World& world_after);

  const sim::World& before;
  const sim::Action& action;
  const sim::World& after;

  std::uint32_t member = 0;                    // whom it happened to; 0 = no member
  const server::VolatileState* was = nullptr;  // its memory; null while it is down
  const server::VolatileState* is = nullptr;

  std::uint32_t client = 0;
  const client::Client* client_was = nullptr;
  const client::Client* client_is = nullptr;

  const server::LaneId* lane = nullptr;           // that went on
  std::optional<sim::MessageId> message;          // that arrived, or was acted on
  const server::Payload* payload = nullptr;       // and what it carries
  const raftpb::Message* raft_message = nullptr;  // if that is Raft's

  // The member ran before and runs still.
  bool runs() const { return was != nullptr && is != nullptr; }

  bool is_arrival() const { return holds_alternative<sim::Deliver>(action); }

  bool on_lane(server::LaneKind kind) const { return lane != nullptr && lane->kind == kind; }

  bool runs_on(server::LaneKind kind) const { return runs() && on_lane(kind); }

  // The action, if it is of this type.
  template <class T>
  const T* act() const {
    return get_if<T>(&action);
  }

  // The payload, if a message of this type has arrived.
  template <class T>
  const T* arrived() const {
    return is_arrival() ? get_if<T>(payload) : nullptr;
  }

  // If a message of Raft's of this type has arrived, and the member runs.
  const raftpb::Message* arrived(raftpb::MessageType type) const;

  // "n3"; who is no member of this world is "a stranger".
  std::string name(NodeId id) const;
};

}  // namespace orrery::narration
