// Runs an untrusted program in a sandbox, with limits on time, memory, output, processes, files and system calls.
// Exceeding any limit kills the program and all of its descendants.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/sandbox/environment.h"
#include "platform/sandbox/filesystem_jail.h"

namespace orrery::platform {

struct Limits {
  std::uint64_t cpu_ms = 2'000;      // of the program and all that it starts
  std::uint64_t process_cpu_ms = 0;  // a lower limit for each single process; 0 = none
  std::uint64_t idle_ms = 4'000;     // the longest wait without using the CPU
  std::uint64_t memory = std::uint64_t{1} << 30U;
  // Otherwise `memory` limits the address space, of which a sanitizer reserves terabytes.
  bool counts_resident_memory = false;
  std::uint64_t written = std::uint64_t{1} << 30U;   // the largest file that it may write
  std::uint64_t printed = std::uint64_t{64} * 1024;  // bytes
  std::uint64_t processes = 256;                     // of a build step, at one time
  Inherited variables = Inherited::Listed;
};

enum class ProcessEnd : std::uint8_t {
  Exited,
  Crashed,     // status: the signal
  OutOfTime,   // it exceeded its CPU time
  Waited,      // it was idle for too long
  Talked,      // it exceeded its output limit
  Overstepped  // it attempted a forbidden operation, which `report` names
};

struct Ended {
  ProcessEnd how = ProcessEnd::Exited;
  int status = 0;
  std::string printed;  // standard output and standard error
  std::string report;   // its report on the descriptor kTells (seccomp_filter.h)
};

// Runs argv[0], looked up in PATH, until it exits or exceeds a limit. If paths are given, the program can reach no
// other files. Fails if it cannot be started, or cannot be confined (see check_confinement).
Result<Ended> run_sandboxed(const std::vector<std::string>& argv, const Limits& limits,
                            const SandboxPaths& paths = {});
// The same for a compiler or another build step, which may write files and start processes. Its chmod has no effect, so
// the files in its own directory are made executable afterward.
Result<Ended> run_limited(const std::vector<std::string>& argv, const Limits& limits,
                          const SandboxPaths& paths = {});

}  // namespace orrery::platform
