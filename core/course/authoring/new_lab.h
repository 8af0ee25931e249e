// NewLab: a folder with a small lab that works, for its author to change.
//   used by: cli (lab new)    uses: lab_catalog.h, host
#pragma once

#include <string>

#include "base/result.h"

namespace orrery::lab {

// In the nearest folder `labs`, with the next number; where there is none, in a folder `labs` here. Gives its path.
Result<std::string> make_lab(const std::string& name);

}  // namespace orrery::lab
