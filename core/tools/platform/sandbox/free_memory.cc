#include "platform/sandbox/free_memory.h"

#include <algorithm>
#include <fstream>
#include <limits>
#include <optional>
#include <string>

namespace orrery::platform {
namespace {

// Nothing where the file is missing or says "max".
std::optional<std::uint64_t> number_in_file(const char* path) {
  std::ifstream in(path);
  std::uint64_t out = 0;
  if (in >> out) return out;
  return std::nullopt;
}

}  // namespace

std::uint64_t free_memory() {
  std::uint64_t out = std::numeric_limits<std::uint64_t>::max();
  std::ifstream facts("/proc/meminfo");
  for (std::string name, unit; facts >> name;) {
    std::uint64_t kilobytes = 0;
    if (!(facts >> kilobytes)) break;
    std::getline(facts, unit);
    if (name == "MemAvailable:") out = kilobytes * 1024;
  }
  const auto max_bytes = number_in_file("/sys/fs/cgroup/memory.max");
  const auto used = number_in_file("/sys/fs/cgroup/memory.current");
  if (max_bytes && used) out = std::min(out, *max_bytes - std::min(*max_bytes, *used));
  return out;
}

}  // namespace orrery::platform
