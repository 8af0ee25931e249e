#include <algorithm>
#include <array>

#include "tests/fuzz/targets.h"

namespace orrery::parser_fuzz {
namespace {

constexpr std::array kNetworkTargets{
    Target{"door", run_api_server, api_seeds},
    Target{"wire", run_wire, wire_seeds},
    Target{"json", run_json, json_seeds},
};

}  // namespace

std::span<const Target> network_targets() {
  return kNetworkTargets;
}

std::vector<Target> targets() {
  std::vector<Target> out(file_targets().begin(), file_targets().end());
  out.insert(out.end(), kNetworkTargets.begin(), kNetworkTargets.end());
  return out;
}

std::optional<Target> find_target(std::string_view name) {
  const std::vector<Target> all = targets();
  const auto found = std::ranges::find(all, name, &Target::name);
  return found == all.end() ? std::nullopt : std::optional(*found);
}

}  // namespace orrery::parser_fuzz
