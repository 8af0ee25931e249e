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

  // A file that was written; one that is waiting already is synced once.
  void add(const std::shared_ptr<const Descriptor>& file, const std::string& path);
  bool empty() const { return jobs_.empty(); }
  // All that were added are synced when it returns. Errors: Io, of the first that could not be.
  Result<void> finish();

  // How long each sync took, of logs and of stores.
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
  std::vector<Job> jobs_;  // changed by the owner alone, while no other thread is at work
  std::size_t next_ = 0;   // the first file that no thread has taken
  std::size_t open_ = 0;   // not synced yet; 0 = no work is going on
  Histogram log_times_ = Histogram::doubling(1'000'000, 14);
  Histogram store_times_ = Histogram::doubling(1'000'000, 14);
  std::vector<std::jthread> threads_;
};

}  // namespace orrery::platform
