#include "auth/backward_range.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "auth/auth_store.h"

namespace orrery::auth {
namespace {

struct PlacedRange {
  Interval range;
  std::optional<std::size_t> parent;
};

bool is_missed(const Permissions& permissions, rpc::PermissionType type, BytesView key,
               BytesView range_end) {
  if (range_end.empty() || key <= range_end) return false;
  if (interval_of(key, range_end).end.empty()) return false;  // it has no end
  const bool writes = type == rpc::PermissionType::Write;
  std::vector<PlacedRange> nodes;
  (writes ? permissions.writable : permissions.readable)
      .draw([&](const auto& entry, const DrawnNode& place) {
        nodes.push_back({entry.range, place.parent});
      });
  return std::ranges::none_of(nodes, [&](const PlacedRange& node) {
    for (auto above = node.parent; above; above = nodes[*above].parent) {
      const Interval& range = nodes[*above].range;
      if (!before_end(key, range.end) && range.begin >= range_end) return false;
    }
    return node.range.holds(key);
  });
}

}  // namespace

bool refuses_backward_range(const AuthRules& rules, const Permissions* permissions,
                            rpc::PermissionType type, BytesView key, BytesView range_end) {
  return rules.misses_backward_ranges && permissions != nullptr &&
         is_missed(*permissions, type, key, range_end) && permissions->allows(type, key, range_end);
}

}  // namespace orrery::auth
