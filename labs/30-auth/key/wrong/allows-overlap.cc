// Bug: allows a request that merely overlaps a range.
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const Interval wanted = interval_of(key, range_end);
  for (const auto& entry : type == rpc::PermissionType::Write ? writable : readable) {
    const Interval& range = entry.range;
    const bool begins_in_time = wanted.end.empty() || range.begin < wanted.end;
    if (begins_in_time && (range.end.empty() || wanted.begin < range.end)) return true;
  }
  return false;
}

}  // namespace orrery::auth
