// Returns Orrery's own version, such as "0.1.0", which is defined once in the build files.
#pragma once

#include <string_view>

namespace orrery {

std::string_view release();

}  // namespace orrery
