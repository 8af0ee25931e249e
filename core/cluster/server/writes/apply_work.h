// The kinds of work that an entry gives the apply lane. Each has the variables that only it needs, and the lane holds
// one at a time, from the entry's Begin phase on.
//
//   kind            its requests                          what one Change phase does   in
//   KeyValueWork    a put, a delete or a transaction      runs one operation           apply_lane.cc
//   RevocationWork  the revocation of a lease             deletes one of its keys      leases/apply_leases.cc
//   CompactionWork  a compaction                          schedules it                 maintenance/apply_compaction.cc
//   ServiceWork     grants, users, members and alarms     all of it                    apply_services.cc
#pragma once

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"

namespace orrery::server {

// The entry is one of Raft's own, has been applied before, or has failed the checks that all requests share.
struct NoWork {
  friend bool operator==(const NoWork&, const NoWork&) = default;
};

// Its request has become the plan of the store's transaction, so it needs nothing else.
struct KeyValueWork {
  friend bool operator==(const KeyValueWork&, const KeyValueWork&) = default;
};

struct RevocationWork {
  rpc::InternalRequest entry;
  Sequence<Blob> keys = {};  // those that are still to be deleted

  ORRERY_FIELDS(entry, keys);
  friend bool operator==(const RevocationWork&, const RevocationWork&) = default;
};

struct CompactionWork {
  rpc::InternalRequest entry;

  ORRERY_FIELDS(entry);
  friend bool operator==(const CompactionWork&, const CompactionWork&) = default;
};

struct ServiceWork {
  rpc::InternalRequest entry;
  bool forces_commit = false;  // the backend must be committed before its lock is released

  ORRERY_FIELDS(entry, forces_commit);
  friend bool operator==(const ServiceWork&, const ServiceWork&) = default;
};

using ApplyWork = OneOf<NoWork, KeyValueWork, RevocationWork, CompactionWork, ServiceWork>;

// The request that the work has kept, or null if its kind keeps none.
inline const rpc::InternalRequest* request_entry_of(const ApplyWork& work) {
  if (const auto* revocation = get_if<RevocationWork>(&work)) return &revocation->entry;
  if (const auto* compaction = get_if<CompactionWork>(&work)) return &compaction->entry;
  const auto* service = get_if<ServiceWork>(&work);
  return service != nullptr ? &service->entry : nullptr;
}

}  // namespace orrery::server
