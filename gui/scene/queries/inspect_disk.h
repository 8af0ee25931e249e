// Builds the inspector's trees and hex dumps for files, WAL records and backend pages.
#pragma once

#include "gui/scene/queries/inspector_reflection.h"
#include "sim/world.h"

namespace orrery::scene {

// Returns a node without children if the object does not exist.
// requires: ref.kind is File, Record or Page
InspectorNode inspect_disk(const sim::World& world, const Ref& ref);
// The record's frame, the page with its overflow, a small file; empty when there is none.
Bytes disk_bytes(const sim::World& world, const Ref& ref);

}  // namespace orrery::scene
