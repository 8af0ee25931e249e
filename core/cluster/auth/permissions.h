// Permissions: what a user's roles together allow, as two interval trees.
//   used by: AuthStore (its cache, one per user)    uses: IntervalTree
//   ideas:   ranges of several roles join: touching ones cover what lies across their border.
//   from: etcd server/auth/range_perm_cache.go
#pragma once

#include "base/blob.h"
#include "base/containers/interval_tree.h"
#include "base/field_reflection.h"
#include "proto/rpc/auth_messages.h"

namespace orrery::auth {

struct Permissions {
  IntervalTree<bool> readable;
  IntervalTree<bool> writable;

  void add(const rpc::Permission& permission);
  // `type` is Read or Write; an empty range_end means the key alone, "\0" everything from it on.
  bool allows(rpc::PermissionType type, BytesView key, BytesView range_end) const;

  ORRERY_FIELDS(readable, writable);
  friend bool operator==(const Permissions&, const Permissions&) = default;
};

}  // namespace orrery::auth
