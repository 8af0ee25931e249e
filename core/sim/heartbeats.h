// Tells heartbeats and their replies, which an idle cluster keeps exchanging, from all other messages.
#pragma once

#include "proto/raftpb.h"
#include "server/simulator/packet.h"

namespace orrery::sim {

inline bool is_heartbeat(const raftpb::Message& message) {
  return message.type == raftpb::MessageType::Heartbeat ||
         message.type == raftpb::MessageType::HeartbeatResp;
}

inline bool is_heartbeat(const server::Payload& payload) {
  const auto* message = get_if<raftpb::Message>(&payload);
  return message != nullptr && is_heartbeat(*message);
}

}  // namespace orrery::sim
