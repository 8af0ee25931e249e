// SyncPool runs several fsync calls in parallel and waits for all of them. Without it, three members on one thread
// would wait for three fsyncs in turn, where three processes would share one commit of the file system's journal. A
// single file is synced on the calling thread.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "base/result.h"
#include "platform/file_descriptor.h"
#include "platform/histogram.h"

namespace orrery::platform {

class SyncPool {
 public:
  SyncPool() = default;
  SyncPool(const SyncPool&) = delete;
  SyncPool& operator=(const SyncPool&) = delete;
  ~SyncPool() = default;

  // Queues a file for syncing. A file that is queued twice is synced once.
  void add(const std::shared_ptr<const Descriptor>& file, const std::string& path);
  bool empty() const { return jobs_.empty(); }
  // Syncs all queued files and waits for them. Errors: Io, for the first file that failed.
  Result<void> finish();

  // The fsync durations of WAL files and of backend files.
  const Histogram& log_times() const { return log_times_; }
  const Histogram& store_times() const { return store_times_; }

 private:
  struct Job {
    std::shared_ptr<const Descriptor> file;
    std::string path;
    int error = 0;  // errno
    std::chrono::nanoseconds time{};
  };

  void work(const std::stop_token& stop);
  void sync_next(std::unique_lock<std::mutex>& lock);

  std::mutex mutex_;
  std::condition_variable_any begin_;
  std::condition_variable_any end_;
  std::vector<Job> jobs_;  // modified only by the owner, while the threads are idle
  std::size_t next_ = 0;   // the first file that no thread has taken
  std::size_t open_ = 0;   // the files not synced yet; 0 = idle
  Histogram log_times_ = Histogram::doubling(1'000'000, 14);
  Histogram store_times_ = Histogram::doubling(1'000'000, 14);
  std::vector<std::jthread> threads_;
};

}  // namespace orrery::platform
