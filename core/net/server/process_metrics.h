// ProcessFacts: what the system knows of this process, for its /metrics.
//   used by: endpoints.cc    uses: /proc
//   from: github.com/prometheus/client_golang prometheus/process_collector.go
#pragma once

#include "net/api/http_pages.h"

namespace orrery::net {

ProcessFacts facts_of_process();

}  // namespace orrery::net
