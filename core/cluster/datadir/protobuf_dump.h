// Decodes protobuf messages field by field for dumps, including requests that upstream etcd may log but Orrery does
// not execute. Numbers, names and types come from each message's field list. An unknown field is shown as "field N",
// so nothing is silently omitted.
//   from: etcd api/etcdserverpb/rpc.proto, raft_internal.proto, etcdserver.proto; server/lease/leasepb; api/authpb
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/result.h"
#include "datadir/dumped_record_tree.h"

namespace orrery::datadir {

enum class WireSchema : std::uint8_t {
  Internal,   // etcdserverpb.InternalRaftRequest
  V2Request,  // etcdserverpb.Request, 3.4's membership writes
  Txn,
  Lease,     // leasepb.Lease
  AuthUser,  // authpb.User
  AuthRole,  // authpb.Role
  AlarmMember,
  KeyValue,  // mvccpb.KeyValue
};

// Decodes a message's fields in the order in which they are encoded. Fails with Corrupt and the offset if the bytes are
// not a message.
Result<Tree> decode_wire(std::string name, BytesView bytes, WireSchema schema);

}  // namespace orrery::datadir
