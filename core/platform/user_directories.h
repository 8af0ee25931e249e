// Locates the per-user directories in which Orrery stores its files.
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::platform {

// "~/.local/share" in full, or as XDG_DATA_HOME has it; empty = the person has no home.
std::string data_home();
// Where a teacher keeps the keys of labs, as ORRERY_KEYS has it; empty = in the labs' own folders.
std::string keys_folder();
// What came with the program lies in here as it does in the checkout (labs, docs, core): share/orrery beside an
// installed program, else the checkout itself.
std::string share_folder();
// With all folders above it. One that is there already is fine.
Result<void> make_folder(const std::string& path);

}  // namespace orrery::platform
