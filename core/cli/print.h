// Printing, in the words that the commands use: platform/print.h has the functions.
//   used by: the commands    uses: host (print.h)
#pragma once

#include "platform/print.h"

namespace orrery::cli {

using platform::err;
using platform::kDoesNotHold;
using platform::kHolds;
using platform::kWrongUse;
using platform::out;
using platform::stopped;

}  // namespace orrery::cli
