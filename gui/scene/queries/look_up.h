// Look-up: entries and messages of a world as pictures ask for them, and the Refs that stand for them.
//   used by: whatever reads a world for a picture    uses: sim, picture.h
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/look_up.h"

namespace orrery::scene {

// Null = the member is down (`run` is null), or its log doesn't reach there.
const raftpb::Entry* entry_at(const server::VolatileState* run, std::uint64_t index);

struct Flying {
  sim::MessageId id;
  const sim::InFlight* message = nullptr;
  bool is_first = false;  // of its channel
};

// Channel by channel, each in its order.
std::vector<Flying> all_flying(const sim::World& world);

Ref message_ref(const sim::MessageId& id);
Ref revision_ref(std::uint32_t member, std::int64_t revision, std::string key);

}  // namespace orrery::scene
