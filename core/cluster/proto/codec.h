// Declares encode() and decode<Message>(), which serialize every protobuf message to exactly the bytes that etcd
// writes. Both are driven by the message's own field list; tests compare that list with the .proto files and the
// bytes with libprotobuf's. Malformed input gives Errc::Corrupt, and an unknown sort order or target gives
// Errc::InvalidSortOption, as in etcd.
//   differs: etcd before 3.7 decodes Raft entries that contain v2 API requests; Orrery returns an error.
//   from: etcd raft/raftpb, api/etcdserverpb, api/mvccpb, api/authpb, api/membershippb, server/lease/leasepb,
//         server/storage/wal/walpb, server/etcdserver/api/snap/snappb
#pragma once

#include <cstddef>

#include "base/blob.h"
#include "base/result.h"

namespace orrery::wire {

// Instantiated for each message type in proto/codecs.
template <class M>
struct Codec {
  static std::size_t size(const M& message);
  static void append(Bytes& out, const M& message);
  static Result<M> decode(BytesView bytes);
};

// The length of encode(message), without encoding it.
template <class M>
std::size_t encoded_size(const M& message) {
  return Codec<M>::size(message);
}

// Adds the bytes of encode(message) to `out`.
template <class M>
void append_encoded(Bytes& out, const M& message) {
  Codec<M>::append(out, message);
}

template <class M>
Bytes encode(const M& message) {
  Bytes out;
  append_encoded(out, message);
  return out;
}

template <class M>
Result<M> decode(BytesView bytes) {
  return Codec<M>::decode(bytes);
}

}  // namespace orrery::wire

namespace orrery {

// Each protobuf package's namespace has its own encode and decode.
namespace raftpb {
using wire::append_encoded, wire::decode, wire::encode, wire::encoded_size;
}
namespace walpb {
using wire::append_encoded, wire::decode, wire::encode, wire::encoded_size;
}
namespace snappb {
using wire::decode, wire::encode;
}
namespace mvccpb {
using wire::decode, wire::encode, wire::encoded_size;
}
namespace rpc {
using wire::decode, wire::encode, wire::encoded_size;
}

}  // namespace orrery
