// PortRange is the loopback ports on which one run of `orrery confirm` may listen.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::real_etcd {

// Its client, peer and gofail ports, and that of its peer proxy.
inline constexpr std::uint32_t kPortsPerMember = 4;

struct PortRange {
  std::uint32_t first = 0;  // 0 = the system chooses each port
  std::uint32_t last = 0;

  bool is_any() const { return first == 0; }
  friend bool operator==(const PortRange&, const PortRange&) = default;
};

// Divides "FIRST-LAST" among the runs that overlap in time. An empty text allows any port.
// Errors: InvalidArgument, also if the range is too small. requires: jobs > 0
Result<std::vector<PortRange>> port_ranges_for(std::string_view option, std::uint32_t jobs,
                                               std::uint32_t members);

}  // namespace orrery::real_etcd
