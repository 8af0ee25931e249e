// Reads this process's resource usage from the operating system, for /metrics.
//   from: github.com/prometheus/client_golang prometheus/process_collector.go
#pragma once

#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

ProcessFacts facts_of_process();

}  // namespace orrery::net
