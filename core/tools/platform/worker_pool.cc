#include "platform/worker_pool.h"

#include <csignal>
#include <poll.h>
#include <sys/wait.h>

#include "base/text.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

WorkerPool::~WorkerPool() {
  for (const Worker& one : workers_) {
    ::kill(one.process, SIGKILL);
    ::close(one.result_fd);
    (void)status_of(one.process);
  }
}

void WorkerPool::interrupt() const {
  for (const Worker& one : workers_) ::kill(one.process, SIGINT);
}

std::optional<int> WorkerPool::fork_worker(std::size_t job) {
  Pipe pipe(0);
  const pid_t parent = ::getpid();
  const pid_t process = pipe.from.is_open() ? ::fork() : -1;
  if (process < 0) return std::nullopt;
  if (process == 0) {
    // A parent that is killed runs no destructor, and its workers would keep every core busy.
    if (!end_with_parent(parent)) ::_exit(1);
    return pipe.to.release();
  }
  workers_.push_back({.job = job, .process = process, .result_fd = pipe.from.release()});
  return -1;
}

// Uses _exit(), because the stream buffers and the objects that exit() would flush and destroy are the parent's.
void WorkerPool::write_and_exit(int result_fd, std::string_view bytes) {
  (void)write_all(result_fd, bytes);
  ::_exit(0);
}

WorkerPool::Done WorkerPool::reap(Worker worker) {
  ::close(worker.result_fd);
  Done out{.job = worker.job, .bytes = std::move(worker.bytes), .error = {}};
  const int status = status_of(worker.process);
  if (WIFSIGNALED(status)) {
    out.signal = WTERMSIG(status);
    out.error = text("ended by signal {}", out.signal);
  }
  if (WIFEXITED(status) && WEXITSTATUS(status) != 0) {
    out.error = text("ended with status {}", WEXITSTATUS(status));
  }
  return out;
}

std::optional<WorkerPool::Done> WorkerPool::wait(int time_limit) {
  std::vector<pollfd> ends;
  ends.reserve(workers_.size());
  for (const Worker& one : workers_) {
    ends.push_back({.fd = one.result_fd, .events = POLLIN, .revents = 0});
  }
  if (::poll(ends.data(), ends.size(), time_limit) <= 0) return std::nullopt;
  for (std::size_t i = 0; i < ends.size(); ++i) {
    if (ends[i].revents == 0 || read_some(workers_[i].result_fd, workers_[i].bytes)) continue;
    Worker done = std::move(workers_[i]);
    workers_.erase(workers_.begin() + static_cast<std::ptrdiff_t>(i));
    return reap(std::move(done));
  }
  return std::nullopt;
}

}  // namespace orrery::platform
