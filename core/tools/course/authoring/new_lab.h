// Creates a folder with a small working lab for an author to edit (`orrery lab new`).
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::course {

// Creates the lab with the next free number in the nearest `labs` folder, or in a new ./labs. Returns its path.
Result<std::string> make_lab(const std::string& name);

}  // namespace orrery::course
