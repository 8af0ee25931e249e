// Decides whether a user's roles together permit a request. It is a separate file so that a lab can link a student's
// version instead.
//   from: etcd server/auth/range_perm_cache.go (checkKeyInterval), pkg/adt/interval_tree.go (Contains)
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const IntervalTree<bool>& granted = type == rpc::PermissionType::Write ? writable : readable;
  const Interval wanted = interval_of(key, range_end);
  // The ranges arrive in the order of their first keys, so no later one can close a gap.
  BytesView first_uncovered = wanted.begin;
  bool is_covered = false;
  granted.visit(wanted.begin, wanted.end, [&](const Interval& range, bool) {
    if (first_uncovered < range.begin) return false;
    is_covered = end_less_or_equal(wanted.end, range.end);
    // A range can lie inside an earlier one.
    if (first_uncovered < range.end) first_uncovered = range.end;
    return !is_covered;
  });
  return is_covered;
}

}  // namespace orrery::auth
