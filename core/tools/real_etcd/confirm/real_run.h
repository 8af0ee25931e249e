// Performs a plan once on fresh etcd processes, and decides from the evidence whether the run reproduced the script.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "real_etcd/confirm/plan.h"
#include "real_etcd/confirm/port_range.h"

namespace orrery::real_etcd {

struct RunResult {
  enum class Verdict : std::uint8_t {
    Reproduced,
    NotReproduced,
    None,      // a step failed, or the evidence could not be read
    Unmapped,  // the binary lacks a failpoint, so no run can have a verdict
  };
  Verdict verdict = Verdict::None;
  std::string reason = {};                    // why it was not reproduced or has no verdict
  std::vector<std::string> differences = {};  // from the model, outside the evidence
  Observations seen = {};
  std::vector<std::string> failures =
      {};  // what members reported: panics, fatal errors and failed assertions
};

// `commands` has one command for each of the plan's starts. Logs and data directories are written to `folder`. No
// process outlives the call.
RunResult run_on_real_etcd(const ConfirmPlan& plan, const std::vector<MemberCommand>& commands,
                           const std::string& folder, PortRange ports);

// The members' ETCD_VERIFY: the user's, or "all" if the script asks about etcd's assertions. It may be empty.
std::string verify_setting(const ConfirmPlan& plan);

}  // namespace orrery::real_etcd
