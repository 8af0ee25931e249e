// Restricts the system calls of untrusted programs with seccomp filters, which libseccomp compiles from allowlists.
// Landlock (filesystem_jail.h) decides which paths a program reaches. The filters deny what Landlock does not cover in
// some or all of its versions: changing modes, owners and times, truncating by path, signals and sockets.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::platform {

// The descriptor on which a sandboxed program reports to its parent.
inline constexpr int kTells = 3;
// The exit status of a program that made a forbidden call after shut_in().
inline constexpr int kOverstepped = 99;

// Why this system cannot filter system calls, or an empty string.
std::string why_not_sandboxed();

// A filter that is compiled before fork() and installed between fork() and exec(). A call that it denies fails.
class SyscallFilter {
 public:
  enum class Policy : std::uint8_t {
    SingleThreaded,  // computes, reads files and uses the terminal
    Threaded,        // also starts threads, as the runtimes of Go, Java and JavaScript do
    Build,           // also starts processes and writes files
  };

  // Without seccomp this fails, unless the user allows unconfined programs: then the filter denies nothing.
  static Result<SyscallFilter> of(Policy policy);

  // Permanently restricts the calling process and its descendants, without allocating. Returns false on failure.
  bool install();

 private:
  explicit SyscallFilter(std::vector<std::uint64_t> program) : program_(std::move(program)) {}
  static Result<SyscallFilter> none_if_allowed();

  std::vector<std::uint64_t> program_;  // BPF instructions
};

// Called by a program before it runs untrusted code in its own process. From then on it may only compute and write to
// open descriptors. Any other call ends it, after it has named the call on kTells.
void shut_in();

// Permanently keeps all threads of this process from opening sockets, starting programs and inspecting other
// processes. Open descriptors keep working. Returns false on failure.
bool stand_alone();

}  // namespace orrery::platform
