// UnmeasuredNames: what etcd's /metrics also has and nothing here counts, so that dashboards and alerts find each name.
//   used by: http_pages.cc    uses: metrics_text.h, server
//   ideas:   whoever reads a number must be able to trust it: a value that nobody measures is NaN, which no alert takes
//            for a good or a bad one, and a histogram is one of nothing.
//   from: etcd tests/e2e/metrics_test.go (TestNoMetricsMissing), and /metrics of each release
#pragma once

#include "net/api/metrics_text.h"
#include "server/member.h"

namespace orrery::net {

// Behind all others: names that are there already are left out.
void add_unmeasured_names(MetricsText& out, const server::Member& member);

}  // namespace orrery::net
