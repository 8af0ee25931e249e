// Defines ResponseHeader, which nearly every etcd response starts with.
//   from: etcd api/etcdserverpb/rpc.proto
#pragma once

#include <cstdint>

#include "base/field_reflection.h"

namespace orrery::rpc {

struct ResponseHeader {
  std::uint64_t cluster_id = 0;
  std::uint64_t member_id = 0;  // the answering member
  std::int64_t revision = 0;    // the store's revision at the time of the response
  std::uint64_t raft_term = 0;

  ORRERY_FIELDS(cluster_id, member_id, revision, raft_term);
  friend bool operator==(const ResponseHeader&, const ResponseHeader&) = default;
};

// Messages of one shape are told apart by a tag.
template <class Tag>
struct NoFields {
  template <class F>
  void fields(F&&) const {}
  friend bool operator==(const NoFields&, const NoFields&) = default;
};

template <class Tag>
struct HeaderOnly {
  ResponseHeader header;

  ORRERY_FIELDS(header);
  friend bool operator==(const HeaderOnly&, const HeaderOnly&) = default;
};

}  // namespace orrery::rpc
