// Looks up a world's log entries and messages for the views, and builds the Refs that identify them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/world_lookups.h"

namespace orrery::scene {

// Null if the member is down (`memory` is null) or its log does not contain the index.
const raftpb::Entry* entry_at(const server::VolatileState* memory, std::uint64_t index);

struct MessageInFlight {
  sim::MessageId id;
  const sim::InFlight* message = nullptr;
  bool is_first = false;  // it is first in its channel
};

// All messages in flight, by channel and in channel order.
std::vector<MessageInFlight> all_in_flight(const sim::World& world);

Ref message_ref(const sim::MessageId& id);
Ref revision_ref(std::uint32_t member, std::int64_t revision, std::string key);

}  // namespace orrery::scene
