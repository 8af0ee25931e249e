// Builds the inspector's tree for the selected item, and marks what the last step changed in it.
#pragma once

#include <string>

#include "gui/scene/queries/inspector_reflection.h"
#include "sim/world.h"

namespace orrery::scene {

// Whether the object currently exists. A delivered message or a finished call does not.
bool is_there(const sim::World& world, const Ref& ref);
// Returns a node without children if the object does not exist.
InspectorNode inspect(const sim::World& world, const Ref& ref);
// Marks in `now` what differs from `before`, and adds what was removed.
void mark_changes(InspectorNode& now, const InspectorNode& before);
// Formats a hex dump with `a_line` bytes per line.
std::string hex_dump(BytesView bytes, std::size_t a_line = 16);
// The object's bytes, such as an entry's payload or a message's entries. Empty if it has none.
Bytes bytes_of(const sim::World& world, const Ref& ref);

}  // namespace orrery::scene
