#include "platform/sandbox/resource_limits.h"

#include <algorithm>

#include "platform/system_layer.h"

namespace orrery::platform {

void set_limit(decltype(RLIMIT_CPU) what, std::uint64_t max_value) {
  rlimit known{};
  if (::getrlimit(what, &known) == 0)
    max_value = std::min<std::uint64_t>(max_value, known.rlim_max);
  const rlimit both{max_value, max_value};
  ::setrlimit(what, &both);
}

std::uint64_t task_limit() {
  constexpr std::uint64_t kMoreTasks = 1024;
  return tasks_of_system() + kMoreTasks;
}

void limit_own_memory([[maybe_unused]] decltype(RLIMIT_AS) what,
                      [[maybe_unused]] std::uint64_t bytes) {
#ifndef ORRERY_SANITIZED
  set_limit(what, bytes);
#endif
}

}  // namespace orrery::platform
