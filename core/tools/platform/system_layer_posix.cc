// Implements system_layer.h with POSIX alone, and with macOS's replacements for the parts of POSIX that it lacks.
//   note: flags are set after a descriptor is created, so another thread's fork() can inherit it. Child::start()
//         closes such descriptors.
#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <poll.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

#include <climits>

#ifdef __APPLE__
#include <libproc.h>
#include <mach-o/dyld.h>
#include <mach/mach_time.h>
#endif

#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

const std::time_t loaded_at = std::time(nullptr);

Descriptor with_flags(int number, int flags) {
  if (number < 0) return {};
  if ((flags & O_CLOEXEC) != 0) ::fcntl(number, F_SETFD, FD_CLOEXEC);
  if ((flags & O_NONBLOCK) != 0) ::fcntl(number, F_SETFL, ::fcntl(number, F_GETFL) | O_NONBLOCK);
  return Descriptor(number);
}

bool has_pending(const sigset_t& signals) {
  sigset_t pending;
  if (::sigpending(&pending) != 0) return false;
  for (int signal = 1; signal < NSIG; ++signal) {
    if (sigismember(&signals, signal) == 1 && sigismember(&pending, signal) == 1) return true;
  }
  return false;
}

}  // namespace

Descriptor open_socket(int family, int type, SocketMode mode) {
  return with_flags(::socket(family, type, 0),
                    O_CLOEXEC | (mode == SocketMode::NonBlocking ? O_NONBLOCK : 0));
}

Descriptor accept_connection(int listener) {
  return with_flags(::accept(listener, nullptr, nullptr), O_CLOEXEC | O_NONBLOCK);
}

std::array<Descriptor, 2> open_socket_pair() {
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) return {};
  return {with_flags(ends[0], O_CLOEXEC | O_NONBLOCK), with_flags(ends[1], O_CLOEXEC | O_NONBLOCK)};
}

std::array<Descriptor, 2> open_pipe(int flags) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return {};
  return {with_flags(ends[0], flags), with_flags(ends[1], flags)};
}

bool sync_data(int file) {
#ifdef __APPLE__
  // There, fsync() leaves the data in the drive's cache. Some network file systems offer nothing stronger.
  if (::fcntl(file, F_FULLFSYNC) == 0) return true;
  if (errno != ENOTSUP) return false;
#endif
  return ::fsync(file) == 0;
}

std::size_t copy_file_bytes(int from, int to, off_t at, std::size_t max_bytes) {
  std::vector<char> buffer(std::min<std::size_t>(max_bytes, 1U << 20U));
  const ssize_t count = ::pread(from, buffer.data(), buffer.size(), at);
  if (count <= 0) return 0;
  const ssize_t copied = ::pwrite(to, buffer.data(), static_cast<std::size_t>(count), at);
  return copied < 0 ? 0 : static_cast<std::size_t>(copied);
}

std::timespec modification_time(const struct stat& file) {
#ifdef __APPLE__
  return file.st_mtimespec;
#else
  return file.st_mtim;
#endif
}

// The limit can be a billion, and descriptors are numbered from the lowest that is free.
void close_inherited_on_exec() {
  constexpr long kMaxChecked = 65'536;
  const long limit = ::sysconf(_SC_OPEN_MAX);
  const long end = limit < 0 ? kMaxChecked : std::min(limit, kMaxChecked);
  for (int number = 3; number < end; ++number) ::fcntl(number, F_SETFD, FD_CLOEXEC);
}

bool end_with_parent(pid_t parent) {
  return ::getppid() == parent;
}

int wait_for_signal(const sigset_t& signals, int timeout_ms) {
  if (!has_pending(signals)) ::poll(nullptr, 0, timeout_ms);
  int signal = 0;
  return has_pending(signals) && ::sigwait(&signals, &signal) == 0 ? signal : 0;
}

std::uint64_t cpu_ms_of_process(pid_t process) {
#ifdef __APPLE__
  proc_taskinfo task{};
  mach_timebase_info_data_t tick{};
  if (::proc_pidinfo(process, PROC_PIDTASKINFO, 0, &task, sizeof task) <= 0) return 0;
  if (::mach_timebase_info(&tick) != KERN_SUCCESS) return 0;
  return (task.pti_total_user + task.pti_total_system) * tick.numer / tick.denom / 1'000'000;
#else
  clockid_t clock{};
  std::timespec used{};
  if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &used) != 0) return 0;
  return static_cast<std::uint64_t>(used.tv_sec * 1000 + used.tv_nsec / 1'000'000);
#endif
}

std::uint64_t cpu_ms_of_group(pid_t /*group*/) {
  return 0;
}

std::uint64_t size_of_group(pid_t /*group*/) {
  return 0;
}

std::uint64_t tasks_of_system() {
  return 0;
}

std::uint32_t schedulable_cores() {
  return std::thread::hardware_concurrency();
}

// POSIX has no call for this.
std::string own_executable() {
  std::error_code error;
#ifdef __APPLE__
  std::array<char, PATH_MAX> path{};
  std::uint32_t size = path.size();
  if (::_NSGetExecutablePath(path.data(), &size) != 0) return "";
  return std::filesystem::canonical(path.data(), error);
#else
  for (const char* link : {"/proc/self/exe", "/proc/curproc/file"}) {
    const auto path = std::filesystem::read_symlink(link, error);
    if (!error) return path;
  }
  return "";
#endif
}

// Only the sandbox needs it.
std::string runtime_library_folder() {
  return "";
}

OwnProcess own_process() {
  return {.start_time = static_cast<double>(loaded_at)};
}

}  // namespace orrery::platform
