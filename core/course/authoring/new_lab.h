// Creates a folder with a small working lab for an author to edit (`orrery lab new`).
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::lab {

// In the nearest folder `labs`, with the next number; where there is none, in a folder `labs` here. Gives its path.
Result<std::string> make_lab(const std::string& name);

}  // namespace orrery::lab
