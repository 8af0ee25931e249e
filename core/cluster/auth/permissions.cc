#include "auth/permissions.h"

namespace orrery::auth {

Interval interval_of(BytesView key, BytesView range_end) {
  constexpr BytesView kOpenEnd("\0", 1);
  if (range_end.empty()) return Interval::of_key(key);
  if (range_end == kOpenEnd) return {Blob(key), Blob()};
  return {Blob(key), Blob(range_end)};
}

void Permissions::add(const rpc::Permission& permission) {
  const Interval range = interval_of(permission.key.view(), permission.range_end.view());
  if (permission.type != rpc::PermissionType::Write) readable.put(range, true);
  if (permission.type != rpc::PermissionType::Read) writable.put(range, true);
}

}  // namespace orrery::auth
