// Limits on the CPU time, memory and file size of the calling process. WebAssembly has none, so no header that the web
// app uses may include this one.
#pragma once

#include <cstdint>
#include <sys/resource.h>

namespace orrery::platform {

// Sets a resource limit on the calling process, unless it has inherited a tighter one.
void set_limit(decltype(RLIMIT_CPU) what, std::uint64_t max_value);
// The same for RLIMIT_AS or RLIMIT_DATA, in a process that goes on running Orrery's code. It does nothing in a build
// with a sanitizer, whose shadow memory alone exceeds any limit.
void limit_own_memory(decltype(RLIMIT_AS) what, std::uint64_t bytes);

// A value for RLIMIT_NPROC that leaves a new program about a thousand processes and threads. That limit counts all of
// the user's, even those that a container hides, so it begins at the number that the whole system has now.
std::uint64_t task_limit();

}  // namespace orrery::platform
