// CheckedReport is a report of etcd's robustness tests with Orrery's own verdict on it. The report does not contain the
// tests' verdict, so their checks are repeated here. Unlike the tests, Orrery goes on after the first failed check.
//   from: etcd tests/robustness/validate/validate.go
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/diagnosis.h"
#include "real_etcd/robustness/check_result.h"
#include "real_etcd/robustness/linearization.h"
#include "real_etcd/robustness/recorded_history.h"
#include "real_etcd/robustness/report_timeline.h"

namespace orrery::robustness {

struct CheckedReport {
  std::string name = {};
  RecordedHistory history = {};  // with the operations sorted by call
  // Linearizability, durability, reads at past revisions, the watch guarantees, and last the data directories.
  std::vector<ReportCheck> checks = {};
  ReportTimeline timeline = {};

  const ReportCheck& linearizability() const { return checks.front(); }
  // The worst outcome of a check.
  CheckOutcome outcome() const;
};

// `diagnosis` is that of `members`, which may be empty.
CheckedReport check_report(std::string name, RecordedHistory history,
                           std::span<const diagnose::DirectoryScan> members,
                           const diagnose::Diagnosis& diagnosis, const LinearizationLimits& limits);

}  // namespace orrery::robustness
