// Saves a snapshot from a real member and restores it with etcdutl (etcdctl before 3.5), as an operator would.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"
#include "real_etcd/confirm/real_member.h"
#include "serve/client/grpc_client_stream.h"

namespace orrery::real_etcd {

// `stream` is a new call of the Snapshot method.
Result<void> save_real_snapshot(net::GrpcClientStream& stream, const std::string& file);

// Replaces the member's data directory. `argv` are that tool and the arguments that are the same for all members.
Result<void> restore_real_member(RealMember& member, const std::string& name,
                                 std::vector<std::string> argv, const std::string& folder);

}  // namespace orrery::real_etcd
