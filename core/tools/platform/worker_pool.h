// WorkerPool runs jobs in parallel, each in a forked copy of this process that reports its result. A job that
// crashes, hangs or is killed therefore does not affect the others.
//   invariant: no worker process outlives the pool.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unistd.h>
#include <utility>
#include <vector>

namespace orrery::platform {

class WorkerPool {
 public:
  struct Done {
    std::size_t job = 0;  // the number that the caller gave to begin()
    std::string bytes;    // what the job returned
    std::string error;    // how its process failed, if it did; `bytes` is then incomplete
    int signal = 0;       // the signal that ended it; 0 = none
  };

  WorkerPool() = default;
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  ~WorkerPool();

  std::size_t size() const { return workers_.size(); }

  // Runs `work`, which returns the result's bytes, in a new process. Returns false if none can be started.
  template <class Work>
  bool begin(std::size_t job, Work&& work) {
    const std::optional<int> result_fd = fork_worker(job);
    if (!result_fd) return false;
    const bool is_child = *result_fd >= 0;
    if (is_child) write_and_exit(*result_fd, std::forward<Work>(work)());
    return true;
  }

  // Returns the next finished job, or nothing after `time_limit` milliseconds. requires: size() > 0
  std::optional<Done> wait(int time_limit);

  // Passes Ctrl+C on to every worker (interrupt.h). Their results still arrive.
  void interrupt() const;

 private:
  struct Worker {
    std::size_t job = 0;
    pid_t process = 0;
    int result_fd = -1;  // the read end of the pipe from the worker
    std::string bytes = {};
  };

  // Forks. Returns the write end of the result pipe in the child, -1 in the parent, and nothing on failure.
  std::optional<int> fork_worker(std::size_t job);
  [[noreturn]] static void write_and_exit(int result_fd, std::string_view bytes);
  // Waits for the process to exit, and records how it ended.
  static Done reap(Worker worker);

  std::vector<Worker> workers_;
};

}  // namespace orrery::platform
