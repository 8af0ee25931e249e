// Child is a forked process that executes an untrusted program and never outlives its owner.
#pragma once

#include <cstdint>
#include <ctime>
#include <functional>
#include <optional>
#include <string>
#include <sys/types.h>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::platform {

class Child {
 public:
  // The exit statuses of a child that failed before its program started.
  static constexpr int kNoWall = 126;
  static constexpr int kNoProgram = 127;

  // argv[0] is looked up in PATH. `prepare` runs in the new process, must not allocate, and returns false if the
  // sandbox could not be set up.
  static Result<Child> start(const std::vector<std::string>& argv,
                             const std::function<bool()>& prepare);
  Child(Child&& other) noexcept : process_(std::exchange(other.process_, -1)) {}
  Child& operator=(Child&& other) noexcept {
    std::swap(process_, other.process_);
    return *this;
  }
  ~Child() { end(); }

  pid_t id() const { return process_; }

  // Ends the process and all its descendants.
  void end();
  // Sends SIGSTOP or SIGCONT.
  void set_paused(bool is_paused) const;
  // Both return the waitpid() status; status() returns nothing while the process runs. requires: it is not reaped yet
  int wait();
  std::optional<int> status();
  // The CPU time that the process has used, in milliseconds.
  std::uint64_t computed() const;
  // The same for its whole process group, including the processes that were waited for. This scans /proc.
  std::uint64_t computed_by_group() const;
  // The bytes of memory that the process occupies, or 0 on a system without /proc.
  std::uint64_t resident() const;

 private:
  explicit Child(pid_t process) : process_(process) {}

  pid_t process_;  // -1 once it has been reaped
};

std::uint64_t milliseconds_of(clockid_t clock);

}  // namespace orrery::platform
