// Holds what narration needs to describe one step: the action, the worlds before and after it, and the member or client
// involved. It holds references, so it must not outlive the narration of that step.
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

  std::uint32_t member = 0;                    // the member involved, or 0
  const server::VolatileState* was = nullptr;  // its state before the step; null if it was down
  const server::VolatileState* is = nullptr;

  std::uint32_t client = 0;
  const client::Client* client_was = nullptr;
  const client::Client* client_is = nullptr;

  const server::LaneId* lane = nullptr;           // the lane that ran
  std::optional<sim::MessageId> message;          // the message that was delivered or manipulated
  const server::Payload* payload = nullptr;       // that message's payload
  const raftpb::Message* raft_message = nullptr;  // the payload, if it is a Raft message

  // Whether the member is up both before and after the step.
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

  // The Raft message, if one of this type has arrived at a running member.
  const raftpb::Message* arrived(raftpb::MessageType type) const;

  // Returns a name such as "n3", or "an unknown member".
  std::string name(NodeId id) const;
};

}  // namespace orrery::narration
