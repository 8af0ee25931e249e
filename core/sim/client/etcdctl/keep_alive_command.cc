// Implements `lease keep-alive`, which prints what the keep-alive stream (streams/keep_alive.h) receives.
// from: etcd etcdctl/ctlv3/command/lease_command.go (leaseKeepAliveCommandFunc)
#include "base/text.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {

void start(ProgramApi& api, KeepAlive& work) {
  api.keep_alive(work.lease);
}

void renewed(ProgramApi& api, KeepAlive& work, const rpc::Response& response) {
  const auto& alive = get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(response));
  api.say(text("lease {:016x} keepalived with TTL({})", work.lease.value(), alive.ttl), response);
}

// etcdctl says this whenever clientv3 gives up, although the lease may still live.
void session_ended(ProgramApi& api, KeepAlive& work) {
  api.say(text("lease {:016x} expired or revoked.", work.lease.value()));
  api.end(0);
}

}  // namespace orrery::client
