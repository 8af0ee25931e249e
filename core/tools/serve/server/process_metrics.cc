#include "serve/server/process_metrics.h"

#include <filesystem>
#include <iterator>
#include <sys/resource.h>
#include <system_error>
#include <utility>

#include "platform/system_layer.h"

namespace orrery::net {

namespace {

double seconds_of(const timeval& time) {
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
}

}  // namespace

ProcessFacts facts_of_process() {
  ProcessFacts out;
  platform::OwnProcess own = platform::own_process();
  out.virtual_bytes = own.virtual_bytes;
  out.resident_bytes = own.resident_bytes;
  std::error_code error;
  const std::filesystem::directory_iterator open("/dev/fd", error);
  out.open_files = static_cast<std::uint64_t>(std::distance(begin(open), end(open)));
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) out.max_fds = limit.rlim_cur;
  if (::getrlimit(RLIMIT_AS, &limit) == 0) out.max_virtual_bytes = limit.rlim_cur;
  rusage used{};
  if (::getrusage(RUSAGE_SELF, &used) == 0) {
    out.cpu_seconds = seconds_of(used.ru_utime) + seconds_of(used.ru_stime);
  }
  out.began = own.start_time;
  out.command_line = std::move(own.command_line);
  return out;
}

}  // namespace orrery::net
