// Renders the /debug/vars page, with the command line and the Raft status.
//   differs: etcd's /debug/vars has Go's memory statistics; Orrery's has only `Sys`, the whole process's memory.
//   from: Go's expvar; etcd server/etcdserver/raft.go (raft.status), raft status.go (MarshalJSON)
#pragma once

#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

HttpResponse debug_vars_page(const sim::World& world, std::uint32_t member,
                             const ProcessFacts& process);

}  // namespace orrery::net
