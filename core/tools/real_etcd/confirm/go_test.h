// Exports a plan as a Go test for etcd's end-to-end suite (tests/e2e, as of 3.6). The test performs the plan's steps
// with etcd's own framework and client, and fails if the evidence shows the bug.
//
// In the test, `c` is the cluster. Its methods are in go_test_cluster.go.in; those that the test calls are written.
#pragma once

#include <string>

#include "base/result.h"
#include "real_etcd/confirm/plan.h"

namespace orrery::real_etcd {

// The test is named after `go_file`: lost_delete_test.go has TestLostDelete.
// Errors: Unsupported, naming the first line that etcd's framework cannot perform or check.
Result<std::string> go_test_of(const ConfirmPlan& plan, const std::string& script_file,
                               const std::string& go_file);

}  // namespace orrery::real_etcd
