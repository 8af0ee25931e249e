#include "platform/usable_cores.h"

#include <algorithm>
#include <fstream>
#include <string_view>
#include <vector>

#include "base/strings/split.h"
#include "platform/system_layer.h"

namespace orrery::platform {
namespace {

// A group without a quota has "max" (v2) or -1 (v1) in its place.
std::optional<std::uint32_t> quota_of_cgroup(const std::string& folder) {
  std::int64_t quota = 0;
  std::int64_t period = 0;
  if (std::ifstream both(folder + "/cpu.max"); both) {
    both >> quota >> period;
  } else {
    std::ifstream(folder + "/cpu.cfs_quota_us") >> quota;
    std::ifstream(folder + "/cpu.cfs_period_us") >> period;
  }
  if (quota <= 0 || period <= 0) return std::nullopt;
  return static_cast<std::uint32_t>((quota - 1) / period + 1);
}

// The folders of the cgroup in a line of /proc/self/cgroup, such as "0::/a/b" or "1:cpu,cpuacct:/a/b", and of its
// ancestors. A container may have its own group mounted at the top, and then only that folder exists.
std::vector<std::string> cpu_cgroup_folders(const std::string& root, std::string_view line) {
  line.remove_prefix(line.find(':') + 1);
  const std::size_t colon = line.find(':');
  if (colon == std::string_view::npos) return {};
  const std::vector<std::string_view> controllers = split_fields(line.substr(0, colon), ",");
  const bool is_v2 = controllers.empty();
  if (!is_v2 && std::ranges::find(controllers, "cpu") == controllers.end()) return {};
  std::vector<std::string> folders{root + (is_v2 ? "/sys/fs/cgroup" : "/sys/fs/cgroup/cpu")};
  for (const std::string_view name : split_fields(line.substr(colon + 1), "/")) {
    folders.push_back(folders.back() + "/" + std::string(name));
  }
  return folders;
}

}  // namespace

std::optional<std::uint32_t> cgroup_cores(const std::string& root) {
  std::optional<std::uint32_t> tightest;
  std::ifstream groups(root + "/proc/self/cgroup");
  for (std::string line; std::getline(groups, line);) {
    for (const std::string& folder : cpu_cgroup_folders(root, line)) {
      const auto cores = quota_of_cgroup(folder);
      if (cores && (!tightest || *cores < *tightest)) tightest = cores;
    }
  }
  return tightest;
}

std::uint32_t usable_cores() {
  const std::uint32_t allowed = schedulable_cores();
  return std::max(1U, std::min(allowed, cgroup_cores().value_or(allowed)));
}

}  // namespace orrery::platform
