#include "search/fuzz/swarm_features.h"

#include <algorithm>
#include <array>

#include "base/text.h"

namespace orrery::fuzz {
namespace {

// In the order of SwarmFeature.
constexpr std::array<std::string_view, kFeatures> kNames{
    "crashes",     "partitions", "pauses", "delays",     "clocks", "priorities",
    "compactions", "watches",    "roles",  "passwords",  "leases", "members",
    "leaders",     "defrags",    "disks",  "recoveries", "alarms", "overlaps"};

}  // namespace

Result<SwarmFeatures> parse_features(std::string_view list) {
  if (list == "all") return SwarmFeatures::all();
  SwarmFeatures out;
  if (list == "none") return out;
  for (const std::string& word : split_list(list)) {
    const auto name = std::ranges::find(kNames, word);
    if (name == kNames.end()) {
      return fail(Errc::InvalidArgument,
                  text("--only {}: expected all, none, or some of {}", quoted(word),
                       joined(std::vector<std::string>(kNames.begin(), kNames.end()), ", ")));
    }
    out.add(static_cast<SwarmFeature>(name - kNames.begin()));
  }
  return out;
}

}  // namespace orrery::fuzz
