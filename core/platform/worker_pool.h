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
    std::size_t job = 0;
    std::string bytes;
    std::string error;  // how its process failed, if it did; `bytes` is then incomplete
    int signal = 0;     // the signal that ended it; 0 = none
  };

  WorkerPool() = default;
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;
  ~WorkerPool();

  std::size_t size() const { return workers_.size(); }

  // Runs `work`, which returns the result's bytes, in a new process. Returns false if none can be started.
  template <class Work>
  bool begin(std::size_t job, Work&& work) {
    const std::optional<int> to = start(job);
    if (!to) return false;
    if (*to >= 0) end_with(*to, std::forward<Work>(work)());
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
    int from = -1;
    std::string bytes = {};
  };

  // Forks. Returns the descriptor for the result in the child, and -1 in the parent.
  std::optional<int> start(std::size_t job);
  [[noreturn]] static void end_with(int to, std::string_view bytes);
  static Done part_with(Worker worker);

  std::vector<Worker> workers_;
};

}  // namespace orrery::platform
