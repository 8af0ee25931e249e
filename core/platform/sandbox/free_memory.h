// Reports how much memory is available on the host, to bound allocations that grow with user-supplied files.
#pragma once

#include <cstdint>

namespace orrery::platform {

// units: bytes. What the kernel would find without swapping, or less where a container has a limit.
std::uint64_t free_memory();

}  // namespace orrery::platform
