// release(): the version of Orrery, as its build files name it once, e.g. "0.1.0".
//   used by: both programs' --version, saved runs (script/console/runs/run_file.h)    uses: nothing
#pragma once

#include <string_view>

namespace orrery {

std::string_view release();

}  // namespace orrery
