// Printing, in the words that the commands use: platform/print.h has the functions.
//   used by: the commands    uses: host (print.h)
#pragma once

#include "platform/print.h"

namespace orrery::cli {

using host::err;
using host::kDoesNotHold;
using host::kHolds;
using host::kWrongUse;
using host::out;
using host::stopped;

}  // namespace orrery::cli
