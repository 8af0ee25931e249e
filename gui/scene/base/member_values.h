// Draws the single values of a member that sentences name, such as its consistent index and its vote.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

struct MemberValue {
  narration::NamedItem::Kind kind;
  std::vector<std::string> labels;  // the longest first
};

// "voted for n3", "has not voted"
std::string vote_text(const sim::World& world, const raft::Raft& raft);

// The values that a running member has in memory.
std::vector<MemberValue> values_in_memory(const Scene& scene, const server::VolatileState& memory);
MemberValue consistent_index_value(std::uint64_t index);

// Writes as many of the shown member's values as fit into `line`. The named ones come first.
void draw_member_values(Canvas& canvas, const Scene& scene, Rect line,
                        std::vector<MemberValue> values);

}  // namespace orrery::scene
