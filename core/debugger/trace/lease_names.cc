#include "trace/lease_names.h"

#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

constexpr std::int64_t kLargestShortId = 0xff'ffff;
constexpr std::string_view kByIdPrefix = "L-";

// A generated ID begins with the ID of the member that chose it, and ends with that member's counter.
std::string name_by_id(LeaseId id) {
  const auto bits = static_cast<std::uint64_t>(id.value());
  return text("{}{:02x}{:04x}", kByIdPrefix, bits >> 56U, bits & 0xffffU);
}

Result<LeaseId> id_among(const narration::GrantedLeases& granted, std::string_view name,
                         const sim::World& world) {
  if (!name.starts_with(kByIdPrefix)) {
    const std::size_t number = whole_number<std::size_t>(name.substr(1)).value_or(0);
    if (number >= 1 && number <= granted.size()) return granted.id_of(number);
    if (granted.size() == 0) {
      return fail(Errc::NotFound,
                  text("there is no lease {}: none has been granted; use `lease grant TTL`", name));
    }
    return fail(Errc::NotFound,
                text("there is no lease {}: the last one granted is L{}", name, granted.size()));
  }
  std::set<LeaseId> found;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    for (const auto& [id, lease] : memory->lessor.leases()) {
      if (name_by_id(id) == name) found.insert(id);
    }
  }
  if (found.size() == 1) return *found.begin();
  return fail(Errc::NotFound,
              text("{} {}; give an ID that `lease list` prints",
                   found.empty() ? "there is no lease" : "several leases have the name", name));
}

}  // namespace

std::string LeaseNames::name_of(LeaseId id) const {
  if (const std::size_t number = granted_.number_of(id)) return text("L{}", number);
  return id.value() >= 0 && id.value() <= kLargestShortId ? text("{:x}", id.value())
                                                          : name_by_id(id);
}

std::string LeaseNames::next_name() const {
  return text("L{}", granted_.size() + 1);
}

Result<LeaseId> LeaseNames::id_of(std::string_view name, const sim::World& world) const {
  return id_among(granted_, name, world);
}

}  // namespace orrery::trace
