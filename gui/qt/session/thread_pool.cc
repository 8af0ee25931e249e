#include "gui/qt/session/thread_pool.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <exception>
#include <mutex>
#include <set>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "platform/usable_cores.h"

namespace orrery::gui {
namespace {

class TrialThreadPool final : public WorkerThreads {
 public:
  TrialThreadPool() = default;

  ~TrialThreadPool() override {
    {
      const std::scoped_lock lock(mutex_);
      is_ending_ = true;
    }
    has_task_.notify_all();
    for (std::thread& thread : threads_) thread.join();
  }

  // Throws std::system_error if the system refuses.
  void add_thread() { threads_.emplace_back(&TrialThreadPool::serve, this, threads_.size()); }

  std::size_t size() const override { return threads_.size(); }

  TaskId post(Task task) override {
    const std::scoped_lock lock(mutex_);
    unfinished_.insert(next_id_);
    queue_.emplace_back(next_id_, std::move(task));
    has_task_.notify_one();
    return next_id_++;
  }

  bool has_finished(TaskId task_id) override {
    std::unique_lock lock(mutex_);
    const auto is_over = [&] { return !unfinished_.contains(task_id); };
    if (std::exchange(last_polled_, task_id) == task_id)
      has_result_.wait_for(lock, std::chrono::milliseconds(1), is_over);
    if (failure_) std::rethrow_exception(failure_);
    return is_over();
  }

 private:
  void serve(std::size_t thread) {
    const ProgressCallback progress{[this](std::uint64_t, std::uint64_t) { return !is_ending_; }};
    std::unique_lock lock(mutex_);
    while (true) {
      has_task_.wait(lock, [this] { return is_ending_ || !queue_.empty(); });
      if (is_ending_) return;
      const auto [task_id, task] = std::move(queue_.front());
      queue_.pop_front();
      lock.unlock();
      std::exception_ptr failure;
      try {
        task(thread, progress);
      } catch (...) {
        failure = std::current_exception();
      }
      lock.lock();
      if (!failure_) failure_ = std::move(failure);
      unfinished_.erase(task_id);
      has_result_.notify_all();
    }
  }

  std::mutex mutex_;
  std::condition_variable has_task_;
  std::condition_variable has_result_;
  std::deque<std::pair<TaskId, Task>> queue_;
  std::set<TaskId> unfinished_;
  TaskId next_id_ = 0;
  TaskId last_polled_ = SIZE_MAX;
  std::exception_ptr failure_;
  std::atomic<bool> is_ending_ = false;  // a task reads it at every step, without the mutex
  std::vector<std::thread> threads_;
};

}  // namespace

std::unique_ptr<WorkerThreads> start_threads(std::size_t count) {
  auto pool = std::make_unique<TrialThreadPool>();
  try {
    while (pool->size() < count) pool->add_thread();
  } catch (const std::system_error&) {
    return nullptr;
  }
  return pool;
}

std::unique_ptr<WorkerThreads> start_thread_per_core(std::size_t max_count) {
  return start_threads(std::min<std::size_t>(max_count, platform::usable_cores()));
}

}  // namespace orrery::gui
