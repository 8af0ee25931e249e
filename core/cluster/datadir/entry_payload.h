// Encodes and decodes Raft entry payloads according to the etcd release. Up to 3.5, a member's published attributes
// and the cluster version are PUTs to the v2 store. Everything else is an etcdserverpb.InternalRaftRequest in every
// release.
//   from: etcd 3.4 etcdserver/server.go (publish, updateClusterVersion),
//         apply_v2.go (Put), membership/store.go
#pragma once

#include "base/blob.h"
#include "base/result.h"
#include "datadir/storage_version.h"
#include "proto/rpc/rpc.h"

namespace orrery::datadir {

Bytes encode_payload(StorageVersion release, const rpc::InternalRequest& request);
// Decodes a payload from any release. Fails with Errc::InvalidArgument for a v2 request that is not about membership,
// and with Errc::Corrupt if it is not a request.
Result<rpc::InternalRequest> decode_payload(BytesView payload);
// Reports whether the payload is a bare v2 request, as opposed to one wrapped in an InternalRaftRequest.
bool is_v2_request(BytesView payload);

}  // namespace orrery::datadir
