// Permissions holds the key ranges that a user's roles allow, as one interval tree for reads and one for writes.
//
// Permissions only add up: nothing is allowed by default, and no role can forbid what another allows. Adjacent ranges
// from different roles combine, so [a, m) and [m, z) together permit a request for [c, p). A range request must be
// covered without gaps. If an overlap were enough, permission for one key would expose every range that contains it.
//
//   also in: allows.cc
//   from: etcd server/auth/range_perm_cache.go
#pragma once

#include "base/blob.h"
#include "base/containers/interval_tree.h"
#include "base/field_reflection.h"
#include "proto/rpc/auth_messages.h"

namespace orrery::auth {

// The keys that a request or a permission names. An empty range_end means the key alone, and "\0" every key from it on.
Interval interval_of(BytesView key, BytesView range_end);

struct Permissions {
  IntervalTree<bool> readable;
  IntervalTree<bool> writable;

  void add(const rpc::Permission& permission);
  // `type` is Read or Write.
  bool allows(rpc::PermissionType type, BytesView key, BytesView range_end) const;

  ORRERY_FIELDS(readable, writable);
  friend bool operator==(const Permissions&, const Permissions&) = default;
};

}  // namespace orrery::auth
