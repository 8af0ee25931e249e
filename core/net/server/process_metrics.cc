#include "net/server/process_metrics.h"

#include <ctime>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <sys/resource.h>
#include <system_error>
#include <unistd.h>
#include <vector>

namespace orrery::net {

namespace {

// When the process began, in seconds since the system did: the 22nd word of its line, behind a name that may
// hold blanks.
double begin_since_boot() {
  constexpr int kWordsBehindName = 20;
  std::ifstream file("/proc/self/stat");
  std::string line;
  std::getline(file, line);
  std::size_t at = line.rfind(')');
  for (int i = 0; i < kWordsBehindName && at != std::string::npos; ++i) at = line.find(' ', at + 1);
  const double ticks = at == std::string::npos ? 0 : std::strtod(line.c_str() + at, nullptr);
  return ticks / static_cast<double>(::sysconf(_SC_CLK_TCK));
}

double seconds_of(clockid_t clock) {
  std::timespec now{};
  ::clock_gettime(clock, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

double seconds_of(const timeval& time) {
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
}

std::vector<std::string> command_line() {
  std::ifstream file("/proc/self/cmdline");
  std::vector<std::string> out;
  for (std::string word; std::getline(file, word, '\0');) out.push_back(word);
  return out;
}

}  // namespace

ProcessFacts facts_of_process() {
  ProcessFacts out;
  const auto page = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  std::uint64_t all = 0;
  std::uint64_t resident = 0;
  if (std::ifstream("/proc/self/statm") >> all >> resident) {
    out.virtual_bytes = all * page;
    out.resident_bytes = resident * page;
  }
  std::error_code error;
  const std::filesystem::directory_iterator open("/proc/self/fd", error);
  out.open_files = static_cast<std::uint64_t>(std::distance(begin(open), end(open)));
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) == 0) out.most_files = limit.rlim_cur;
  if (::getrlimit(RLIMIT_AS, &limit) == 0) out.most_virtual_bytes = limit.rlim_cur;
  rusage used{};
  if (::getrusage(RUSAGE_SELF, &used) == 0) {
    out.cpu_seconds = seconds_of(used.ru_utime) + seconds_of(used.ru_stime);
  }
  out.began = seconds_of(CLOCK_REALTIME) - seconds_of(CLOCK_BOOTTIME) + begin_since_boot();
  out.command_line = command_line();
  return out;
}

}  // namespace orrery::net
