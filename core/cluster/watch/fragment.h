// Splits a large watch response into fragments that fit the size limit. Fragments are filled greedily with whole
// events, at least one each, and all but the last have fragment = true. A response under the limit, or with a single
// event, is not split.
//   from: etcd server/etcdserver/api/v3rpc/watch.go (sendFragments)
#pragma once

#include <cstdint>
#include <vector>

#include "proto/rpc/rpc.h"

namespace orrery::watch {

std::vector<rpc::WatchResponse> fragments(rpc::WatchResponse response, std::uint64_t limit_bytes);

}  // namespace orrery::watch
