// Decides whether a real run reached the situation that its script describes, from the responses to its requests.
//
// A response that differs from the simulator's can mean three things:
// - A write that the script relies on was refused. Whatever happens next is about another script, so the run proves
//   nothing. If `member add` fails, for example, the new member exits, and that is no crash of etcd.
// - The script was set up a little differently. The run can still show the bug, but cannot rule it out.
// - The request only observed what the faults had done. Then the difference is a result.
#pragma once

#include <cstddef>
#include <string>

#include "real_etcd/confirm/plan.h"

namespace orrery::real_etcd {

// Each names the first request of its kind, or is empty.
struct SetupCheck {
  std::string failure;
  std::string deviation;
};

// `first_exit` is the step during which a real member first ended by itself, or SIZE_MAX.
SetupCheck check_setup(const ConfirmPlan& plan, const Observations& seen, std::size_t first_exit);

// An observation on one line.
std::string observation_text(const net::Lines& lines);
// "line 3, `get a`: ... (the simulator: ...)"
std::string difference_text(const ConfirmPlan& plan, const std::string& label,
                            const net::Lines& seen);

}  // namespace orrery::real_etcd
