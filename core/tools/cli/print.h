// Makes the printing functions of platform/print.h available to the subcommands.
#pragma once

#include "platform/print.h"

namespace orrery::cli {

using platform::err;
using platform::kDoesNotHold;
using platform::kHolds;
using platform::kInconclusive;
using platform::kUsageError;
using platform::out;
using platform::stopped;

}  // namespace orrery::cli
