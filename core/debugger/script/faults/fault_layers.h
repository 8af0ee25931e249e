// Some faults are settings: a disk's speed, a link's quality, a clock's pace. A timed fault of this kind covers the
// earlier value of its setting, which must return at its end. Values are written as the actions that set them.
#pragma once

#include <vector>

#include "script/faults/conditional_faults.h"

namespace orrery::script {

// The settings that the fault or repair sets, with their values before it. Empty for a fault of another kind.
std::vector<FaultLayer> layers_of(const PlainCommand& fault, const sim::World& before);
// Returns the covered value. It has no actions if nothing would change.
DueFault uncovering(const FaultLayer& layer, const sim::World& world);

}  // namespace orrery::script
