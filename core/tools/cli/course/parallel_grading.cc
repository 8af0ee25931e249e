#include "cli/course/parallel_grading.h"

#include <csignal>
#include <sys/resource.h>

#include "base/text.h"
#include "cli/print.h"
#include "platform/sandbox/resource_limits.h"
#include "platform/terminal.h"
#include "platform/usable_cores.h"
#include "platform/worker_pool.h"

namespace orrery::cli {

namespace {

constexpr rlim_t kCpuSecondsPerStudent = 60;  // CPU time, not wall time
constexpr rlim_t kMaxBytes = 4'000'000'000;

std::string why_stopped(const platform::WorkerPool::Done& done) {
  const bool is_late = done.signal != 0 && done.signal != SIGSEGV;
  return is_late ? text("stopped after {} seconds", kCpuSecondsPerStudent)
                 : "stopped, because grading exceeded the memory limit";
}

}  // namespace

std::vector<course::CohortRow> rows_apart(
    const std::vector<course::Owner>& owners,
    const std::function<course::CohortRow(std::size_t)>& row_of) {
  const std::size_t max_workers = platform::usable_cores();
  const bool is_watched = platform::is_terminal(platform::StandardStream::Err);
  std::vector<course::CohortRow> rows;
  rows.reserve(owners.size());
  for (const course::Owner& one : owners) rows.push_back({.name = one.name});
  platform::WorkerPool worker_pool;
  for (std::size_t next = 0; next < rows.size() || worker_pool.size() > 0;) {
    for (; next < rows.size() && worker_pool.size() < max_workers; ++next) {
      const bool begun = worker_pool.begin(next, [&] {
        platform::set_limit(RLIMIT_CPU, kCpuSecondsPerStudent);
        platform::limit_own_memory(RLIMIT_AS, kMaxBytes);
        return course::to_line(row_of(next));
      });
      if (!begun) rows[next].error = "cannot start a process to grade this submission";
    }
    const auto done = worker_pool.size() > 0 ? worker_pool.wait(-1) : std::nullopt;
    if (!done) continue;
    course::CohortRow& row = rows[done->job];
    if (done->error.empty()) row = course::row_in(done->bytes).value_or(row);
    if (!done->error.empty()) row.error = why_stopped(*done);
    if (is_watched) err(text("\r{} of {} ", next - worker_pool.size(), rows.size()));
  }
  if (is_watched) err("\r                \r");
  return rows;
}

}  // namespace orrery::cli
