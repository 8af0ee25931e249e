// Origin: the step that made a thing: an entry of the log, a revision, a lease.
//   used by: Session    uses: sim (Timeline), picture.h
#pragma once

#include <cstddef>
#include <optional>

#include "gui/scene/base/picture.h"
#include "sim/timeline.h"

namespace orrery::scene {

// The position behind the step after which some member had it first, up to the cursor. Nothing: nobody has it here, or
// it is a thing that no single step makes. 0: it was there from the beginning.
std::optional<std::size_t> origin_of(const sim::Timeline& timeline, const Ref& ref);

}  // namespace orrery::scene
