// Bug: checks the first and the last key of a request, and misses a gap between them.
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const Interval wanted = interval_of(key, range_end);
  bool has_first = false;
  bool has_last = false;
  for (const auto& entry : type == rpc::PermissionType::Write ? writable : readable) {
    const Interval& range = entry.range;
    has_first = has_first || range.holds(wanted.begin);
    const bool begins_in_time = wanted.end.empty() || range.begin < wanted.end;
    has_last = has_last || (begins_in_time && end_less_or_equal(wanted.end, range.end));
  }
  return has_first && has_last;
}

}  // namespace orrery::auth
