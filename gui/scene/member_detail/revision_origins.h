// Determines which log entry created which store revision. Records do not name their entry, but both are in the same
// order. Matching from the front and from the back gives the two extreme assignments, so a match is certain where
// they agree. Where they differ (an identical request was rejected), no origin is reported.
#pragma once

#include <span>

#include "gui/scene/member_detail/member_contents.h"
#include "narration/entry_durability.h"

namespace orrery::scene {

// Fills in HeldChange::entry.
// requires: the changes are ascending, and `among` contains every entry that created one of them
void find_makers(const server::VolatileState& memory, std::span<HeldChange> changes,
                 narration::EntrySpan among);

}  // namespace orrery::scene
