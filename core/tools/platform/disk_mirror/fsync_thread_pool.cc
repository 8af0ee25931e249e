#include "platform/disk_mirror/fsync_thread_pool.h"

#include <algorithm>
#include <cerrno>
#include <unistd.h>
#include <utility>

#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

constexpr std::size_t kMaxThreads = 7;

}  // namespace

void SyncPool::add(const std::shared_ptr<const Descriptor>& file, const std::string& path) {
  const bool is_known =
      std::ranges::any_of(jobs_, [&](const Job& job) { return job.file == file; });
  if (!is_known) jobs_.push_back({.file = file, .path = path});
}

Result<void> SyncPool::finish() {
  const std::size_t thread_count = std::min(kMaxThreads, jobs_.empty() ? 0 : jobs_.size() - 1);
  while (threads_.size() < thread_count) {
    threads_.emplace_back([this](const std::stop_token& stop) { work(stop); });
  }
  std::unique_lock lock(mutex_);
  next_ = 0;
  open_ = jobs_.size();
  if (thread_count > 0) begin_.notify_all();
  while (next_ < jobs_.size()) sync_next(lock);
  end_.wait(lock, [&] { return open_ == 0; });
  const std::vector<Job> done = std::exchange(jobs_, {});
  for (const Job& job : done) {
    const bool is_log = job.path.ends_with(".wal");
    (is_log ? log_times_ : store_times_).add(job.time.count());
    if (job.error == 0) continue;
    errno = job.error;
    return failed("sync", job.path);
  }
  return {};
}

void SyncPool::work(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (begin_.wait(lock, stop, [&] { return open_ > 0 && next_ < jobs_.size(); })) {
    sync_next(lock);
  }
}

// As etcd does: the length is synced with the bytes, the time of the change is not.
void SyncPool::sync_next(std::unique_lock<std::mutex>& lock) {
  Job& job = jobs_[next_++];
  lock.unlock();
  const auto began = std::chrono::steady_clock::now();
  const int error = sync_data(job.file->number()) ? 0 : errno;
  const auto time = std::chrono::steady_clock::now() - began;
  lock.lock();
  job.error = error;
  job.time = time;
  if (--open_ == 0) end_.notify_all();
}

}  // namespace orrery::platform
