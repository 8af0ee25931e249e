// Reproduces an accident of etcd's permission check, for a range that ends before it begins.
//
// Such a range selects no key, and is allowed if a permission contains its first key. But etcd's search can miss that
// permission. It does not go below a node that has ended before the key, unless that node begins before the range's
// end. So the answer depends on the shape of the tree.
//
//   differs: the interval tree orders ranges with the same beginning by their ends, as etcd 3.7 does, and stores equal
//            ones once. Earlier releases put the later one to the right. That changes only the tree's shape, and with
//            it whether a range that ends before it begins is refused.
//   from: etcd pkg/adt/interval_tree.go (intervalNode.visit)
#pragma once

#include "auth/permissions.h"

namespace orrery::auth {

struct AuthRules;

// Whether the range runs backward, and etcd's search misses the permission that allows it. `permissions` may be null.
bool refuses_backward_range(const AuthRules& rules, const Permissions* permissions,
                            rpc::PermissionType type, BytesView key, BytesView range_end);

}  // namespace orrery::auth
