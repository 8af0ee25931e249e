// Finds the step that created a log entry, a revision or a lease.
#pragma once

#include <cstddef>
#include <optional>

#include "gui/scene/base/picture.h"
#include "sim/timeline.h"

namespace orrery::scene {

// The position after the step at which a member first had the item, searching up to the cursor. Returns 0 if it
// existed from the start, and nothing if no member has it or no single step creates it.
std::optional<std::size_t> origin_of(const sim::Timeline& timeline, const Ref& ref);

}  // namespace orrery::scene
