// Defines the reference model of etcd's KV API as a pure function from (state, request) to (state, response). The
// real MVCC store, backend and server must behave like it when seen from outside, and so must the etcd in a robustness
// test report (real_etcd/robustness). It shares no code with the store, which has bug switches. The state is a map of
// the current keys plus one map per past revision, which is cheap because copies share structure.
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
  std::int64_t revision = 1;           // the store's current revision
  std::int64_t compact_revision = -1;  // reads below it are refused; -1 = never compacted
  Keys keys;                           // the current keys
  OrderedMap<std::int64_t, Moment> history;
  // The granted TTL of each existing lease. The caller adds the leases, because the model has no grant request.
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

// Returns the request's effect and response. Response headers have only the revision.
ModelOutcome apply(ModelState state, const rpc::Request& request,
                   std::size_t max_txn_ops = kMaxTxnOps);

// The same without the checks of request_validation.h, for a request that a server has already accepted.
ModelOutcome execute(ModelState state, const rpc::Request& request);
// Errors: FutureRev or Compacted, if a read at this revision would be refused.
Result<void> check_revision(const ModelState& state, std::int64_t revision);
// Removes the lease and deletes its keys, all in one revision.
ModelState revoke(const ModelState& state, LeaseId lease);

}  // namespace orrery::model
