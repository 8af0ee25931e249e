// Another design: looks for a range that holds the first uncovered key, until none is left.
#include "auth/permissions.h"

namespace orrery::auth {

bool Permissions::allows(rpc::PermissionType type, BytesView key, BytesView range_end) const {
  const Interval wanted = interval_of(key, range_end);
  const auto& granted = type == rpc::PermissionType::Read ? readable : writable;
  Blob next = wanted.begin;
  while (wanted.end.empty() || next < wanted.end) {
    const Interval* holder = nullptr;
    for (const auto& entry : granted) {
      if (entry.range.holds(next)) holder = &entry.range;
    }
    if (holder == nullptr) return false;
    if (holder->end.empty()) return true;
    next = holder->end;
  }
  return true;
}

}  // namespace orrery::auth
