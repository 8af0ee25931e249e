// Resolves paths, for deciding whether a file lies within a directory.
#pragma once

#include <string>

namespace orrery::platform {

// The absolute path without symbolic links, "." or "..". Empty if the file does not exist.
std::string real_path(const std::string& path);

}  // namespace orrery::platform
