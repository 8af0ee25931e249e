// FreeMemory: how much of it is free on this machine, for what grows with somebody's files.
//   used by: lab (open)    uses: nothing
#pragma once

#include <cstdint>

namespace orrery::platform {

// units: bytes. What the kernel would find without swapping, or less where a container has a limit.
std::uint64_t free_memory();

}  // namespace orrery::platform
