// The model: what etcd's KV means, as one pure function (state, request) -> (state, answer).
//   used by: core/sim/invariants (every answer given in a world is compared with it), tests, readers
//   uses:    proto/rpc.h, base/ordered_map.h; nothing of mvcc, so that the two can disagree
//   ideas:   there is no index, no row and no step here. A state is the keys as they are and, for reads of
//            the past, the keys as they were at each revision; copies of a map cost nothing, so the past is
//            simply kept. Whatever mvcc, backend and server do in many steps must look like this from outside.
//   invariant: history holds every revision from the compaction revision to the current one.
//   from: etcd's documentation of the KV API; api/etcdserverpb/rpc.proto (the comments there)
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::model {

using Keys = OrderedMap<Blob, mvccpb::KeyValue>;

// One revision: the keys after it, and what it changed, in order.
struct Moment {
  Keys keys;
  Sequence<mvccpb::Event> events;

  ORRERY_FIELDS(keys, events);
  friend bool operator==(const Moment&, const Moment&) = default;
};

struct ModelState {
  std::int64_t revision = 1;           // of the last change
  std::int64_t compact_revision = -1;  // reads below it are refused; -1 = never compacted
  Keys keys;                           // now
  OrderedMap<std::int64_t, Moment> history;
  // Known leases -> granted TTL; granting is not KV's affair
  OrderedMap<LeaseId, std::int64_t> leases;

  ORRERY_FIELDS(revision, compact_revision, keys, history, leases);
  friend bool operator==(const ModelState&, const ModelState&) = default;
};

struct ModelOutcome {
  ModelState state;  // unchanged when the answer is an error
  Result<rpc::Response> answer;
};

inline constexpr std::size_t kMaxTxnOps = 128;

// An empty store.
ModelState initial();

// What the request does and what it is answered. Headers: only the revision.
ModelOutcome apply(ModelState state, const rpc::Request& request,
                   std::size_t max_txn_ops = kMaxTxnOps);

// The lease and its keys go, all under one revision.
ModelState revoke(const ModelState& state, LeaseId lease);

}  // namespace orrery::model
