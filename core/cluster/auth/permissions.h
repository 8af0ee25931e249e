// Permissions holds the key ranges that one user's roles permit, and decides whether they cover a request.
//
// Permissions only add up: nothing is allowed by default, and no role can forbid what another allows. A request for a
// range must be covered without a gap, whichever keys exist at the moment. If an overlap were enough, the permission
// for one key would expose every range that contains it. But the cover may be pieced together from several roles:
//
//   keys      a   c   e   g   i   k   m   o   q
//   granted   [-----------)                        [a, g)
//                 [---)                            [c, e)
//                         [-------)                [g, k)
//                                     [-------)    [m, q)
//   wanted        [-----------)                    [c, i) is allowed
//                 [-----------------------)        [c, o) is not: nothing covers k
//
//   from: etcd server/auth/range_perm_cache.go (checkKeyInterval), pkg/adt/interval_tree.go (Contains)
#pragma once

#include "base/blob.h"
#include "base/containers/interval_tree.h"
#include "base/field_reflection.h"
#include "proto/rpc/auth_messages.h"

namespace orrery::auth {

// Returns the keys that a request or a permission names. On the wire, an empty range_end means `key` alone, and "\0"
// means every key from it on. In an Interval, it is an empty end that means no upper bound.
Interval interval_of(BytesView key, BytesView range_end);

struct Permissions {
  // Two sets of ranges, whose values mean nothing. Neither kind of permission includes the other.
  IntervalTree<bool> readable;
  IntervalTree<bool> writable;

  void add(const rpc::Permission& permission);
  // requires: `type` is Read or Write
  bool allows(rpc::PermissionType type, BytesView key, BytesView range_end) const;

  ORRERY_FIELDS(readable, writable);
  friend bool operator==(const Permissions&, const Permissions&) = default;
};

}  // namespace orrery::auth
