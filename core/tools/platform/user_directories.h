// Locates the per-user directories in which Orrery stores its files.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::platform {

// Returns XDG_DATA_HOME, or else ~/.local/share as an absolute path. Empty if the user has no home directory.
std::string data_home();
// Returns XDG_CACHE_HOME, or else ~/.cache.
std::string cache_home();
// Returns ORRERY_KEYS, the teacher's folder of reference solutions. If it is empty, they are in the labs' own folders.
std::string keys_folder();
// Returns the folder with the labs, docs and sources: share/orrery for an installed program, otherwise the checkout.
std::string share_folder();

}  // namespace orrery::platform
