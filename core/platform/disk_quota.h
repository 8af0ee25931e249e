// Room: how much the files of a folder may take in all, where somebody has set a limit.
//   used by: files.cc, data_dir.cc (ask before they write), gui (sets it for a student's folder)
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"

namespace orrery::platform {

// From here on this process writes nothing that would fill the folder beyond that. It writes nowhere else.
void limit_room(std::string folder, std::uint64_t bytes);

// Errors name the file, and say how full the folder is.
Result<void> room_for(const std::string& path, std::uint64_t bytes);

}  // namespace orrery::platform
