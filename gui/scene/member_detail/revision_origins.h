// Makers: which entry of the log made which revision of the store.
//   used by: member_contents.cc    uses: server, datadir (what an entry asks for), story
//   ideas:   no row says by which entry it was made, but both stand in the same order. Matched once from the front and
//            once from the back, every other way lies between the two: where they agree it is proven, elsewhere (an
//            entry that asked for the same was refused) nothing is said.
#pragma once

#include <span>

#include "gui/scene/member_detail/member_contents.h"
#include "sim/narration/durable_entries.h"

namespace orrery::scene {

// Fills in HeldChange::entry. requires: `among` holds all entries that made one of the changes, which ascend
void find_makers(const server::VolatileState& run, std::span<HeldChange> changes,
                 narration::Span among);

}  // namespace orrery::scene
