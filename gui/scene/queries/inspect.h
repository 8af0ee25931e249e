// Builds the inspector's tree for the selected item, and marks what the last step changed in it.
#pragma once

#include <string>

#include "gui/scene/queries/reflect.h"
#include "sim/world.h"

namespace orrery::scene {

// False: it has arrived, ended, or has not begun yet.
bool is_there(const sim::World& world, const Ref& ref);
// Empty children: the world has no such thing.
InspectorNode inspect(const sim::World& world, const Ref& ref);
// Marks in `now` what differs from `before`, and adds what went away.
void mark_changes(InspectorNode& now, const InspectorNode& before);
// "0000  0a 05 68 65 ...  ..he", so many bytes a line.
std::string hex_dump(BytesView bytes, std::size_t a_line = 16);
// The bytes of the thing: an entry's payload, a message's entries; empty when it has none.
Bytes bytes_of(const sim::World& world, const Ref& ref);

}  // namespace orrery::scene
