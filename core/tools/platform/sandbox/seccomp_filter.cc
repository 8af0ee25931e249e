// Defines the seccomp filters that restrict an untrusted program's system calls. The whole policy is in this file.
#include "platform/sandbox/seccomp_filter.h"

#include <array>
#include <bit>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

#include "platform/sandbox/filesystem_jail.h"

#if defined(ORRERY_LINUX) && (defined(__x86_64__) || defined(__aarch64__))

#include <initializer_list>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <memory>
#include <sched.h>
#include <seccomp.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <termios.h>

#include "base/strings/split.h"
#include "platform/file_descriptor.h"
#include "platform/linux_abi.h"

namespace orrery::platform {

namespace {

// Computing, and writing to open descriptors.
constexpr std::string_view kComputeCalls =
    "write writev mmap munmap mprotect madvise mremap brk futex exit exit_group getpid "
    "rt_sigreturn clock_gettime getrandom sched_yield fstat rt_sigprocmask";

// Starting up, reading files and using the terminal.
constexpr std::string_view kStartupCalls =
    "execve read readv pread64 close lseek newfstatat readlinkat faccessat getdents64 "
    "rt_sigaction sigaltstack gettid getuid geteuid getgid getegid getcwd uname sysinfo "
    "set_tid_address set_robust_list rseq ppoll pselect6 sched_getaffinity prctl seccomp "
    "clock_nanosleep arch_prctl access readlink poll select stat lstat";

// Calls that libraries make before printing or allocating, and that may safely fail.
constexpr std::string_view kOptionalCalls =
    "ioctl newfstatat prlimit64 lseek close read sched_getaffinity getcpu get_mempolicy";

// What the runtimes of Go, Java and JavaScript need for their threads and event loops.
constexpr std::string_view kRuntimeCalls =
    "epoll_create1 epoll_ctl epoll_pwait eventfd2 socketpair pipe2 dup dup3 nanosleep "
    "clock_getres gettimeofday getcpu getrusage times getppid getpgid wait4 chdir umask "
    "getgroups capget statx statfs fstatfs membarrier mincore mlock rt_sigtimedwait "
    "restart_syscall sched_getparam sched_getscheduler sched_get_priority_max "
    "sched_get_priority_min get_mempolicy timer_create timer_settime timer_delete epoll_wait "
    "getpgrp epoll_create getrlimit time dup2 pipe";

// What compilers and shells need besides. Every Landlock version checks the calls that take a path, and the others need
// a descriptor that was opened for writing.
constexpr std::string_view kBuildCalls =
    "fork vfork waitid execveat creat mkdir mkdirat rmdir unlink unlinkat rename renameat "
    "renameat2 link linkat symlink symlinkat pwrite64 pwritev preadv ftruncate fallocate fsync "
    "fdatasync msync flock fadvise64 sendfile splice copy_file_range memfd_create fchdir "
    "faccessat2 getdents close_range setrlimit getpriority getresuid getresgid getsid "
    "rt_sigsuspend rt_sigpending pause alarm setitimer getitimer recvfrom recvmsg";

// Landlock does not restrict these, so they would reach any file of the user. They report success and do nothing,
// because linkers fail if chmod does. Leaving the process group would escape the time limit and the final kill.
constexpr std::string_view kIgnoredCalls =
    "chmod fchmod fchmodat chown fchown lchown fchownat utime utimes utimensat futimesat setpgid "
    "setsid";

constexpr std::string_view kOutreachCalls =
    "socket io_uring_setup pidfd_getfd ptrace process_vm_readv process_vm_writev";

constexpr std::array<std::uint32_t, 10> kTerminalRequests{
    TCGETS, TCSETS, TCSETSW, TCSETSF, TIOCGWINSZ, TIOCGPGRP, FIONREAD, FIOCLEX, FIONCLEX, FIONBIO};

constexpr std::uint32_t kRefuse = SCMP_ACT_ERRNO(EPERM);
// Libraries react to a missing call by falling back to an older one.
constexpr std::uint32_t kMissing = SCMP_ACT_ERRNO(ENOSYS);

// Stands for the process's own ID, which is unknown until after fork(). It is above the kernel's limit for IDs.
constexpr std::uint32_t kOwnProcess = 0x7e57'ab1e;

constexpr std::uint32_t kWriteFlags = O_WRONLY | O_RDWR | O_CREAT | O_TRUNC | O_APPEND;

scmp_arg_cmp bits_are(unsigned argument, std::uint64_t mask, std::uint64_t value) {
  return {.arg = argument, .op = SCMP_CMP_MASKED_EQ, .datum_a = mask, .datum_b = value};
}

// The kernel ignores the upper half of an int argument.
scmp_arg_cmp int_is(unsigned argument, std::uint32_t value) {
  return bits_are(argument, 0xffff'ffff, value);
}

// A filter under construction. Calls of another architecture, such as x32, kill the process.
class FilterRules {
 public:
  explicit FilterRules(std::uint32_t otherwise)
      : context_(::seccomp_init(otherwise), ::seccomp_release) {
    set(SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_KILL_PROCESS);
  }

  void set(scmp_filter_attr attribute, std::uint32_t value) {
    is_valid_ = is_valid_ && ::seccomp_attr_set(context_.get(), attribute, value) == 0;
  }

  // `calls` are names between spaces. libseccomp skips those that this architecture lacks.
  void add(std::uint32_t action, std::string_view calls,
           std::initializer_list<scmp_arg_cmp> conditions = {}) {
    for (const std::string_view call : split_fields(calls)) {
      const int number = ::seccomp_syscall_resolve_name(std::string(call).c_str());
      is_valid_ = is_valid_ && ::seccomp_rule_add_array(context_.get(), action, number,
                                                        static_cast<unsigned>(conditions.size()),
                                                        conditions.begin()) == 0;
    }
  }

  void allow(std::string_view calls, std::initializer_list<scmp_arg_cmp> conditions = {}) {
    add(SCMP_ACT_ALLOW, calls, conditions);
  }

  bool load() const { return is_valid_ && ::seccomp_load(context_.get()) == 0; }

  // Empty on failure.
  std::vector<std::uint64_t> compiled() const {
    const Descriptor file(::memfd_create("seccomp", MFD_CLOEXEC));
    if (!is_valid_ || ::seccomp_export_bpf(context_.get(), file.number()) != 0) return {};
    std::vector<std::uint64_t> out(BPF_MAXINSNS);
    const ssize_t size = ::pread(file.number(), out.data(), out.size() * sizeof(sock_filter), 0);
    out.resize(size < 0 ? 0 : static_cast<std::size_t>(size) / sizeof(sock_filter));
    return out;
  }

 private:
  std::unique_ptr<void, void (*)(scmp_filter_ctx)> context_;
  bool is_valid_ = true;
};

void allow_startup(FilterRules& rules) {
  rules.allow(kComputeCalls);
  rules.allow(kStartupCalls);
  for (const std::uint32_t request : kTerminalRequests) rules.allow("ioctl", {int_is(1, request)});
  // F_SETOWN is missing, because it would direct signals at another process.
  for (const int command : {F_GETFL, F_SETFL, F_GETFD, F_SETFD, F_DUPFD, F_DUPFD_CLOEXEC}) {
    rules.allow("fcntl", {int_is(1, static_cast<std::uint32_t>(command))});
  }
  rules.allow("prlimit64", {int_is(0, 0)});
}

void allow_runtimes(FilterRules& rules) {
  rules.allow(kRuntimeCalls);
  rules.allow("tgkill", {int_is(0, kOwnProcess)});
}

// Before its third version Landlock does not check O_TRUNC, which works even on a file that is opened for reading.
void allow_opening(FilterRules& rules, std::string_view call, unsigned flags) {
  rules.allow(call, {bits_are(flags, O_ACCMODE | O_TRUNC, O_RDONLY)});
  rules.allow(call, {bits_are(flags, O_ACCMODE, O_WRONLY)});
  rules.allow(call, {bits_are(flags, O_ACCMODE, O_RDWR)});
}

std::vector<std::uint64_t> build_filter() {
  constexpr std::uint64_t kEscapes = CLONE_NEWNS | CLONE_NEWCGROUP | CLONE_NEWUTS | CLONE_NEWIPC |
                                     CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNET | CLONE_PARENT;
  FilterRules rules(kMissing);
  allow_startup(rules);
  allow_runtimes(rules);
  rules.allow(kBuildCalls);
  allow_opening(rules, "open", 1);
  allow_opening(rules, "openat", 2);
  rules.allow("clone", {bits_are(0, kEscapes, 0)});
  rules.allow("sendto", {bits_are(4, ~std::uint64_t{0}, 0)});  // without an address
  for (const int command : {F_GETLK, F_SETLK, F_SETLKW}) {
    rules.allow("fcntl", {int_is(1, static_cast<std::uint32_t>(command))});
  }
  rules.add(SCMP_ACT_ERRNO(0), kIgnoredCalls);
  rules.add(kRefuse, kOutreachCalls);
  rules.add(kRefuse, "kill truncate");
  return rules.compiled();
}

std::vector<std::uint64_t> read_only_filter(bool has_threads) {
  FilterRules rules(kRefuse);
  allow_startup(rules);
  rules.allow("openat", {bits_are(2, kWriteFlags, 0)});
  if (has_threads) {
    allow_runtimes(rules);
    // Without clone3, libraries fall back to clone, whose flags a filter can inspect.
    rules.add(kMissing, "clone3");
    rules.allow("clone", {bits_are(0, CLONE_THREAD, CLONE_THREAD)});
  }
  return rules.compiled();
}

// Each is compiled once, because a grader starts hundreds of processes.
const std::vector<std::uint64_t>& filter_of(SyscallFilter::Policy policy) {
  if (policy == SyscallFilter::Policy::Build) {
    static const std::vector<std::uint64_t> build = build_filter();
    return build;
  }
  if (policy == SyscallFilter::Policy::Threaded) {
    static const std::vector<std::uint64_t> threaded = read_only_filter(true);
    return threaded;
  }
  static const std::vector<std::uint64_t> single = read_only_filter(false);
  return single;
}

// Describes a refused system call in terms that a student understands.
const char* operation_of(long number) {
  switch (number) {
    case __NR_openat:
    case __NR_unlinkat:
    case __NR_mkdirat:
    case __NR_renameat2:
#ifdef __x86_64__
    case __NR_open:
    case __NR_creat:
    case __NR_unlink:
    case __NR_mkdir:
    case __NR_rename:
#endif
      return "open or change a file";
    case __NR_socket:
    case __NR_socketpair:
    case __NR_connect: return "open a socket";
    case __NR_clone:
    case linux_abi::kClone3:
#ifdef __x86_64__
    case __NR_fork:
    case __NR_vfork:
#endif
    case __NR_execve: return "start a thread or a program";
    case __NR_kill:
    case __NR_tgkill:
    case __NR_gettid:
      return "abort, as a program does when it runs out of memory or an assertion fails";
    case __NR_clock_nanosleep:
    case __NR_nanosleep: return "sleep";
    default: return "make a system call that the sandbox forbids";
  }
}

// Runs in a signal handler on the offending thread's stack, so it must not allocate.
void on_refusal(int /*signal*/, siginfo_t* info, void* /*context*/) {
  const char* operation = operation_of(info->si_syscall);
  if (::write(kTells, operation, std::strlen(operation)) < 0) ::_exit(1);
  ::_exit(kOverstepped);
}

}  // namespace

std::string why_not_sandboxed() {
  return ::prctl(PR_GET_SECCOMP) >= 0 ? "" : "this system's kernel has no seccomp";
}

Result<SyscallFilter> SyscallFilter::of(Policy policy) {
  if (!why_not_sandboxed().empty()) return none_if_allowed();
  const std::vector<std::uint64_t>& program = filter_of(policy);
  if (program.empty())
    return fail(Errc::Io, "libseccomp cannot compile the sandbox's system call filter");
  return SyscallFilter(program);
}

// libseccomp allocates, which is not safe after fork() in a process with threads. So the compiled program gets the
// process ID filled in here.
bool SyscallFilter::install() {
  if (program_.empty()) return true;
  for (std::uint64_t& bits : program_) {
    auto instruction = std::bit_cast<sock_filter>(bits);
    if (instruction.k == kOwnProcess) instruction.k = static_cast<std::uint32_t>(::getpid());
    bits = std::bit_cast<std::uint64_t>(instruction);
  }
  const sock_fprog program{static_cast<std::uint16_t>(program_.size()),
                           reinterpret_cast<sock_filter*>(program_.data())};
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

void shut_in() {
  if (!why_not_sandboxed().empty() && check_confinement()) return;
  struct sigaction action{};
  action.sa_sigaction = on_refusal;
  action.sa_flags = SA_SIGINFO;
  ::sigaction(SIGSYS, &action, nullptr);
  FilterRules rules(SCMP_ACT_TRAP);
  rules.allow(kComputeCalls);
  rules.add(kRefuse, kOptionalCalls);
  rules.add(kRefuse, "openat", {bits_are(2, kWriteFlags, 0)});
  if (!rules.load()) ::_exit(1);
}

bool stand_alone() {
  FilterRules rules(SCMP_ACT_ALLOW);
  rules.set(SCMP_FLTATR_CTL_TSYNC, 1);
  rules.add(kRefuse, kOutreachCalls);
  rules.add(kRefuse, "execve execveat");
  return rules.load();
}

}  // namespace orrery::platform

#else

namespace orrery::platform {

std::string why_not_sandboxed() {
  return "the sandbox needs seccomp, which requires Linux on x86-64 or ARM";
}

Result<SyscallFilter> SyscallFilter::of(Policy /*policy*/) {
  return none_if_allowed();
}

bool SyscallFilter::install() {
  return true;
}

void shut_in() {
  if (!check_confinement()) ::_exit(1);
}

bool stand_alone() {
  return false;
}

}  // namespace orrery::platform

#endif

namespace orrery::platform {

Result<SyscallFilter> SyscallFilter::none_if_allowed() {
  if (const auto allowed = check_confinement(); !allowed) return fail(allowed.error());
  return SyscallFilter({});
}

}  // namespace orrery::platform
