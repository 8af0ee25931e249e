// Implements system_layer.h with Linux's own calls and /proc.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <link.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/sysinfo.h>
#include <thread>
#include <unistd.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/linux_abi.h"
#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

// The sum of `count` fields of proc_pid_stat(5), numbered as there, or 0 if the process is gone.
std::uint64_t sum_of_stat_fields(const std::string& process, std::size_t first, std::size_t count) {
  constexpr std::size_t kFirstAfterName = 3;  // the name may contain spaces and parentheses
  const std::string line = read_file(text("/proc/{}/stat", process)).value_or("");
  const auto fields = split_fields(std::string_view(line).substr(line.rfind(')') + 1));
  std::uint64_t sum = 0;
  for (std::size_t i = first; i < std::min(first + count, fields.size() + kFirstAfterName); ++i) {
    sum += whole_number<std::uint64_t>(fields[i - kFirstAfterName]).value_or(0);
  }
  return sum;
}

std::uint64_t ticks_to_ms(std::uint64_t ticks) {
  return ticks * 1000 / static_cast<std::uint64_t>(::sysconf(_SC_CLK_TCK));
}

double clock_seconds(clockid_t clock) {
  std::timespec now{};
  ::clock_gettime(clock, &now);
  return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) / 1e9;
}

}  // namespace

Descriptor open_socket(int family, int type, SocketMode mode) {
  const int flags = SOCK_CLOEXEC | (mode == SocketMode::NonBlocking ? SOCK_NONBLOCK : 0);
  return Descriptor(::socket(family, type | flags, 0));
}

Descriptor accept_connection(int listener) {
  return Descriptor(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
}

std::array<Descriptor, 2> open_socket_pair() {
  std::array<int, 2> ends{};
  const int type = SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK;
  if (::socketpair(AF_UNIX, type, 0, ends.data()) != 0) return {};
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

std::array<Descriptor, 2> open_pipe(int flags) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), flags) != 0) return {};
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

bool sync_data(int file) {
  return ::fdatasync(file) == 0;
}

std::size_t copy_file_bytes(int from, int to, off_t at, std::size_t max_bytes) {
  off_t source = at;
  off_t target = at;
  ssize_t copied = ::copy_file_range(from, &source, to, &target, max_bytes, 0);
  // That call fails between two kinds of file systems.
  if (copied < 0 && ::lseek(to, at, SEEK_SET) == at) {
    source = at;
    copied = ::sendfile(to, from, &source, max_bytes);
  }
  return copied < 0 ? 0 : static_cast<std::size_t>(copied);
}

std::timespec modification_time(const struct stat& file) {
  return file.st_mtim;
}

// Every kernel that has Landlock has this call.
void close_inherited_on_exec() {
  ::syscall(linux_abi::kCloseRange, 3, ~0U, linux_abi::kCloseRangeOnExec);
}

bool end_with_parent(pid_t parent) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  return ::getppid() == parent;
}

int wait_for_signal(const sigset_t& signals, int timeout_ms) {
  const std::timespec timeout{.tv_sec = timeout_ms / 1000,
                              .tv_nsec = timeout_ms % 1000 * 1'000'000L};
  return std::max(0, ::sigtimedwait(&signals, nullptr, &timeout));
}

std::uint64_t cpu_ms_of_process(pid_t process) {
  clockid_t clock{};
  if (::clock_getcpuclockid(process, &clock) != 0) return 0;
  return static_cast<std::uint64_t>(clock_seconds(clock) * 1000);
}

std::uint64_t cpu_ms_of_group(pid_t group) {
  constexpr std::size_t kUserTime = 14;  // followed by stime, cutime and cstime
  std::uint64_t ticks = 0;
  for (const std::string& name : names_in("/proc")) {
    const auto id = whole_number<pid_t>(name);
    if (id && ::getpgid(*id) == group) ticks += sum_of_stat_fields(name, kUserTime, 4);
  }
  return ticks_to_ms(ticks);
}

std::uint64_t size_of_group(pid_t group) {
  const auto is_in_group = [&](const std::string& name) {
    const auto id = whole_number<pid_t>(name);
    return id && ::getpgid(*id) == group;
  };
  return static_cast<std::uint64_t>(std::ranges::count_if(names_in("/proc"), is_in_group));
}

// sysinfo(2) also works where /proc may not be read.
std::uint64_t tasks_of_system() {
  struct sysinfo facts = {};
  return ::sysinfo(&facts) == 0 ? facts.procs : 0;
}

std::uint32_t schedulable_cores() {
  cpu_set_t mask;
  if (::sched_getaffinity(0, sizeof mask, &mask) != 0) return std::thread::hardware_concurrency();
  return static_cast<std::uint32_t>(CPU_COUNT(&mask));
}

std::string own_executable() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error);
}

std::string runtime_library_folder() {
  std::string folder;
  const auto visit = [](dl_phdr_info* library, std::size_t /*size*/, void* result) {
    const std::filesystem::path path = library->dlpi_name;
    if (!path.filename().string().starts_with("libstdc++.")) return 0;
    *static_cast<std::string*>(result) = path.parent_path();
    return 1;
  };
  ::dl_iterate_phdr(visit, &folder);
  return folder;
}

OwnProcess own_process() {
  constexpr std::size_t kStartTime = 22;
  OwnProcess out;
  const auto page = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  std::ifstream("/proc/self/statm") >> out.virtual_bytes >> out.resident_bytes;
  out.virtual_bytes *= page;
  out.resident_bytes *= page;
  const std::uint64_t after_boot = ticks_to_ms(sum_of_stat_fields("self", kStartTime, 1));
  out.start_time = clock_seconds(CLOCK_REALTIME) - clock_seconds(CLOCK_BOOTTIME) +
                   static_cast<double>(after_boot) / 1000;
  std::ifstream cmdline("/proc/self/cmdline");
  for (std::string word; std::getline(cmdline, word, '\0');) out.command_line.push_back(word);
  return out;
}

}  // namespace orrery::platform
