#include "real_etcd/confirm/port_range.h"

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::real_etcd {

Result<std::vector<PortRange>> port_ranges_for(std::string_view option, std::uint32_t jobs,
                                               std::uint32_t members) {
  if (option.empty()) return std::vector<PortRange>(jobs);
  const std::size_t dash = option.find('-');
  const std::uint32_t first = whole_number<std::uint32_t>(option.substr(0, dash)).value_or(0);
  const std::uint32_t last = dash == std::string_view::npos
                                 ? 0
                                 : whole_number<std::uint32_t>(option.substr(dash + 1)).value_or(0);
  if (first == 0 || last < first || last > UINT16_MAX) {
    return fail(
        Errc::InvalidArgument,
        text("--ports {}: expected FIRST-LAST between 1 and 65535, such as 23790-23849", option));
  }
  const std::uint32_t share = (last - first + 1) / jobs;
  if (share < kPortsPerMember * members) {
    return fail(Errc::InvalidArgument,
                text("--ports {}: expected at least {} ports, {} for each member of each job",
                     option, kPortsPerMember * members * jobs, kPortsPerMember));
  }
  std::vector<PortRange> out;
  out.reserve(jobs);
  for (std::uint32_t job = 0; job < jobs; ++job) {
    out.push_back({.first = first + job * share, .last = first + (job + 1) * share - 1});
  }
  return out;
}

}  // namespace orrery::real_etcd
