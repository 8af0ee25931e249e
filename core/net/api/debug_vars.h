// DebugVars: the page /debug/vars: how the process was called, and what Raft believes.
//   used by: dispatcher.h    uses: http_pages.h, sim
//   from: Go's expvar; etcd server/etcdserver/raft.go (raft.status), raft status.go (MarshalJSON)
//   differs: of the figures of Go's memory there is `Sys` alone, with all that the process has.
#pragma once

#include "net/api/http_pages.h"

namespace orrery::net {

HttpResponse debug_vars_page(const sim::World& world, std::uint32_t member,
                             const ProcessFacts& process);

}  // namespace orrery::net
