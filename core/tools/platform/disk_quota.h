// Enforces an optional quota on the total size of the files in a directory.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"

namespace orrery::platform {

// From now on, rejects this process's writes that would take the folder over the limit. The process writes nowhere
// else.
void set_disk_quota(std::string folder, std::uint64_t bytes);

// Errors name the file, and say how full the folder is.
Result<void> check_quota(const std::string& path, std::uint64_t bytes);

}  // namespace orrery::platform
