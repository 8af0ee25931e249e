// Bug: requires one range to contain the whole request.
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const Interval wanted = interval_of(key, range_end);
  for (const auto& entry : type == rpc::PermissionType::Write ? writable : readable) {
    const Interval& range = entry.range;
    const bool ends_in_time = range.end.empty() || (!wanted.end.empty() && wanted.end <= range.end);
    if (range.begin <= wanted.begin && ends_in_time) return true;
  }
  return false;
}

}  // namespace orrery::auth
