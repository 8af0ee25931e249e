// Replaces the member in a data directory that belongs to Orrery (own_files.h).
#pragma once

#include <string>

#include "base/result.h"
#include "disk/disk.h"

namespace orrery::platform {

// The old member stays until the new one has been written whole.
Result<void> replace_own_data_dir(const disk::Disk& disk, const std::string& folder);

}  // namespace orrery::platform
