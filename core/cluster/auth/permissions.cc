#include "auth/permissions.h"

namespace orrery::auth {

Interval interval_of(BytesView key, BytesView range_end) {
  constexpr BytesView kOpenEnd("\0", 1);
  if (range_end.empty()) return Interval::of_key(key);
  if (range_end == kOpenEnd) return {Blob(key), Blob()};
  return {Blob(key), Blob(range_end)};
}

// A permission of the third type, ReadWrite, goes into both sets.
void Permissions::add(const rpc::Permission& permission) {
  const Interval range = interval_of(permission.key.view(), permission.range_end.view());
  if (permission.type != rpc::PermissionType::Write) readable.put(range, true);
  if (permission.type != rpc::PermissionType::Read) writable.put(range, true);
}

// Sweeps from left to right over the granted ranges that overlap the request, and pushes `first_uncovered` to the end
// of each. For [c, o) in the header's picture, it goes from c to g, stays there for [c, e), and goes on to k. The next
// range begins at m, so k lies in a gap.
bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const IntervalTree<bool>& granted = type == rpc::PermissionType::Write ? writable : readable;
  const Interval wanted = interval_of(key, range_end);
  BytesView first_uncovered = wanted.begin;
  bool is_covered = false;
  // The ranges come in the order of their first keys, so no later one can close a gap. Returning false ends the visit.
  granted.visit(wanted.begin, wanted.end, [&](const Interval& range, bool) {
    if (first_uncovered < range.begin) return false;
    is_covered = end_less_or_equal(wanted.end, range.end);
    if (first_uncovered < range.end) first_uncovered = range.end;
    return !is_covered;
  });
  return is_covered;
}

}  // namespace orrery::auth
