// Rewrites `when` and `for` into the plain commands that a real cluster can follow. The script is played in the model,
// and each fault and each end of one becomes a line of its own, with a wait before it. A crash at a failpoint stays at
// that failpoint. Any other moment within a line is approximated by its time.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "script/console/syntax/command.h"

namespace orrery::real_etcd {

struct PlainFaults {
  std::vector<script::Command> commands;
  std::vector<std::string> approximated = {};  // as in ConfirmPlan
};

// Errors: Unavailable, if the fault of a `when` never fires in the model.
Result<PlainFaults> with_plain_faults(const std::vector<script::Command>& commands);

}  // namespace orrery::real_etcd
