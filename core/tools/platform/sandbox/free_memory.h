// Reports how much memory is available on the host, to bound allocations that grow with user-supplied files.
#pragma once

#include <cstdint>

namespace orrery::platform {

// Returns the memory available without swapping, or less under a container's limit.
// units: bytes
std::uint64_t free_memory();

}  // namespace orrery::platform
