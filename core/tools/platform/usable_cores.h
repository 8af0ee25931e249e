// Reports how many cores this process may keep busy. In a container or a scheduler's job that is fewer than the
// machine has, and more workers than that only slow each other down.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace orrery::platform {

// The smaller of the CPU affinity mask and the cgroup quota, and at least 1.
std::uint32_t usable_cores();

// The tightest CPU quota of this process's cgroup (v1 or v2) and its ancestors, rounded up to whole cores. Returns
// nothing if there is no quota. `root` is the directory that holds proc/ and sys/.
std::optional<std::uint32_t> cgroup_cores(const std::string& root = "");

}  // namespace orrery::platform
