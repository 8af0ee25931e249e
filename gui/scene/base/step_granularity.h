// Defines how much the Step button advances. The coarsest level stops only at events worth narrating, the storage
// level also stops at disk writes, and the finest level stops at every phase.
#pragma once

#include <cstdint>

namespace orrery::scene {

enum class StepGranularity : std::uint8_t { Student, Storage, Engineer };

}  // namespace orrery::scene
