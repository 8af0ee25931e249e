// Exports placeholders for the etcd metrics that Orrery does not measure, so that dashboards and alerts find every
// name. The values are NaN or empty histograms, which an alert cannot mistake for real measurements.
//   from: etcd tests/e2e/metrics_test.go (TestNoMetricsMissing), and /metrics of each release
#pragma once

#include "serve/api/metrics_text.h"
#include "server/member.h"

namespace orrery::net {

// Call this after adding the measured metrics, because it skips the names that are already present.
void add_unmeasured_names(MetricsText& out, const server::Member& member);

}  // namespace orrery::net
