// Bug: lets a user write whatever they may read.
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const Interval wanted = interval_of(key, range_end);
  Blob first_uncovered = wanted.begin;
  for (const auto& entry : readable) {
    const Interval& range = entry.range;
    if (first_uncovered < range.begin) return false;
    if (range.end.empty()) return true;
    if (first_uncovered < range.end) first_uncovered = range.end;
    if (!wanted.end.empty() && wanted.end <= first_uncovered) return true;
  }
  return false;
}

}  // namespace orrery::auth
