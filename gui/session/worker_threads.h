// WorkerThreads runs the trials of Why? and of the map beside the user interface. Only the Qt application has such
// threads (gui/qt/session/thread_pool.h). Without them, the same trials run in time slices.
//
// Worlds count their references without atomics, so two threads must never share one, nor any Blob or container from
// one. A task therefore gets only text and plain values, from which it builds a world of its own.
// tests/gui/qt/worker_threads_test.cc checks the types that cross.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>

#include "base/progress_callback.h"

namespace orrery::gui {

class WorkerThreads {
 public:
  // `thread` is below size(). The callback cancels the task when the threads are destroyed.
  using Task = std::function<void(std::size_t thread, const ProgressCallback& progress)>;
  using TaskId = std::size_t;

  WorkerThreads() = default;
  WorkerThreads(const WorkerThreads&) = delete;
  WorkerThreads& operator=(const WorkerThreads&) = delete;
  // Drops the tasks that have not begun, cancels the others, and waits for them.
  virtual ~WorkerThreads() = default;

  virtual std::size_t size() const = 0;
  // Tasks begin in this order.
  virtual TaskId post(Task task) = 0;
  // Once it has returned true, the caller may use what the task has written. A repeated call waits up to a millisecond,
  // so that a loop does not spin. If a task has thrown an exception, this throws it again.
  virtual bool has_finished(TaskId task_id) = 0;
};

// Starts at least one thread and at most `max_count`. Returns null if it cannot.
using StartThreads = std::unique_ptr<WorkerThreads> (*)(std::size_t max_count);

}  // namespace orrery::gui
