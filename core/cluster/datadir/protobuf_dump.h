// wire_tree: protobuf messages read field by field as they stand, whatever Orrery itself can act on.
//   used by: wal_dump.h (payload of entries), bucket_dump.h (leases, users, roles, alarms)    uses: dump_tree.h, proto
//   ideas:   dumps must name every field of every request a stock etcd may have logged, also of those that no lane
//            of ours carries out. Number, name and kind come from a message's own list of fields; what that does not
//            know is shown as "field N", so nothing is left out in silence.
//   from: etcd api/etcdserverpb/rpc.proto, raft_internal.proto, etcdserver.proto; server/lease/leasepb; api/authpb
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/result.h"
#include "datadir/dump_tree.h"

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

// The fields in the order of the bytes. Errc::Corrupt with the offset when they are no message.
Result<Tree> decode_wire(std::string name, BytesView bytes, WireSchema schema);

}  // namespace orrery::datadir
