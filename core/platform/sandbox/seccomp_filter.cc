// Builds the seccomp filters that restrict an untrusted program's system calls. The whole policy is in this file.
#include "platform/sandbox/seccomp_filter.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

#if defined(__linux__) && (defined(__x86_64__) || defined(__aarch64__))

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <termios.h>

namespace orrery::platform {

namespace {

// To compute, and to write to what is open.
constexpr std::array kWithin{
    __NR_write,        __NR_writev,         __NR_mmap,       __NR_munmap,
    __NR_mprotect,     __NR_madvise,        __NR_mremap,     __NR_brk,
    __NR_futex,        __NR_exit,           __NR_exit_group, __NR_getpid,
    __NR_rt_sigreturn, __NR_clock_gettime,  __NR_getrandom,  __NR_sched_yield,
    __NR_fstat,        __NR_rt_sigprocmask,
};

// Also allowed: starting up, reading files and using the terminal.
constexpr std::array kBegins{
    __NR_execve,
    __NR_read,
    __NR_readv,
    __NR_pread64,
    __NR_close,
    __NR_lseek,
    __NR_newfstatat,
    __NR_readlinkat,
    __NR_faccessat,
    __NR_getdents64,
    __NR_rt_sigaction,
    __NR_sigaltstack,
    __NR_gettid,
    __NR_getuid,
    __NR_geteuid,
    __NR_getgid,
    __NR_getegid,
    __NR_getcwd,
    __NR_uname,
    __NR_sysinfo,
    __NR_set_tid_address,
    __NR_set_robust_list,
    __NR_rseq,
    __NR_ppoll,
    __NR_pselect6,
    __NR_sched_getaffinity,
    __NR_prctl,
    __NR_seccomp,
    __NR_clock_nanosleep,
#ifdef __x86_64__
    __NR_arch_prctl,
    __NR_access,
    __NR_readlink,
    __NR_poll,
    __NR_select,
    __NR_stat,
    __NR_lstat,
#endif
};

// Calls that libraries make before printing or allocating, and that may safely fail.
constexpr std::array kAsked{
    __NR_ioctl, __NR_newfstatat,        __NR_prlimit64, __NR_lseek,         __NR_close,
    __NR_read,  __NR_sched_getaffinity, __NR_getcpu,    __NR_get_mempolicy,
};

// What the runtimes of Go, Java and JavaScript need for their threads, and for reading and writing in their own way.
constexpr std::array kRuntimes{
    __NR_tgkill,
    __NR_epoll_create1,
    __NR_epoll_ctl,
    __NR_epoll_pwait,
    __NR_eventfd2,
    __NR_socketpair,
    __NR_pipe2,
    __NR_dup,
    __NR_dup3,
    __NR_nanosleep,
    __NR_clock_getres,
    __NR_clock_gettime,
    __NR_gettimeofday,
    __NR_getcpu,
    __NR_getrusage,
    __NR_times,
    __NR_getppid,
    __NR_getpgid,
    __NR_wait4,
    __NR_chdir,
    __NR_umask,
    __NR_getgroups,
    __NR_capget,
    __NR_statx,
    __NR_statfs,
    __NR_fstatfs,
    __NR_membarrier,
    __NR_mincore,
    __NR_mlock,
    __NR_rt_sigtimedwait,
    __NR_restart_syscall,
    __NR_sched_getparam,
    __NR_sched_getscheduler,
    __NR_sched_get_priority_max,
    __NR_sched_get_priority_min,
    __NR_get_mempolicy,
    __NR_timer_create,
    __NR_timer_settime,
    __NR_timer_delete,
#ifdef __x86_64__
    __NR_epoll_wait,
    __NR_getpgrp,
    __NR_epoll_create,
    __NR_getrlimit,
    __NR_time,
    __NR_dup2,
    __NR_pipe,
#endif
};

constexpr std::array kTerminal{TCGETS,    TCSETS,   TCSETSW, TCSETSF,  TIOCGWINSZ,
                               TIOCGPGRP, FIONREAD, FIOCLEX, FIONCLEX, FIONBIO};

#ifdef __x86_64__
constexpr std::uint32_t kMachine = AUDIT_ARCH_X86_64;
#else
constexpr std::uint32_t kMachine = AUDIT_ARCH_AARCH64;
#endif

// Builds the BPF program that the kernel runs before each system call. It does not allocate, because it runs between
// fork and exec.
class Filter {
 public:
  void push_back(const sock_filter& line) { lines_.at(size_++) = line; }

  void append(const Filter& more) {
    for (std::size_t i = 0; i < more.size_; ++i) push_back(more.lines_.at(i));
  }

  std::size_t size() const { return size_; }

  sock_filter* data() { return lines_.data(); }

 private:
  std::array<sock_filter, 512> lines_{};
  std::size_t size_ = 0;
};

std::uint32_t offset_of_argument(std::uint32_t which) {
  return static_cast<std::uint32_t>(offsetof(seccomp_data, args)) + which * 8;
}

void load(Filter& out, std::size_t offset) {
  out.push_back(BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(offset)));
}

void answer(Filter& out, std::uint32_t what) {
  out.push_back(BPF_STMT(BPF_RET | BPF_K, what));
}

constexpr std::uint32_t kNo = SECCOMP_RET_ERRNO | EPERM;

template <class Number>
void answer_if(Filter& out, Number value, std::uint32_t what = SECCOMP_RET_ALLOW) {
  out.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(value), 0, 1));
  answer(out, what);
}

// The argument checks for one system call form a block that all other calls jump over.
template <class Rules>
void of_call(Filter& out, long number, std::uint32_t refusal, Rules&& rules) {
  Filter block;
  rules(block);
  answer(block, refusal);
  out.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<std::uint32_t>(number), 0,
                         static_cast<std::uint8_t>(block.size())));
  out.append(block);
}

// Opening a file for reading gives `then`; opening it for writing is denied.
void of_files(Filter& out, std::uint32_t then, std::uint32_t refusal) {
  of_call(out, __NR_openat, refusal, [&](Filter& block) {
    constexpr std::uint32_t kChanges = O_WRONLY | O_RDWR | O_CREAT | O_TRUNC | O_APPEND;
    load(block, offset_of_argument(2));
    block.push_back(BPF_STMT(BPF_ALU | BPF_AND | BPF_K, kChanges));
    answer_if(block, 0, then);
  });
}

// Starts a filter that loads the system call number and kills the process on a call from another architecture.
Filter of_this_machine() {
  Filter out;
  load(out, offsetof(seccomp_data, arch));
  out.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, kMachine, 1, 0));
  answer(out, SECCOMP_RET_KILL_PROCESS);
  load(out, offsetof(seccomp_data, nr));
  return out;
}

Filter begun() {
  Filter out = of_this_machine();
  for (const long number : kWithin) answer_if(out, number);
  return out;
}

// Allows new threads but not new processes. Without clone3, libraries fall back to clone, whose arguments the filter
// can inspect.
void allow_threads(Filter& out) {
  for (const long number : kRuntimes) answer_if(out, number);
  answer_if(out, __NR_clone3, SECCOMP_RET_ERRNO | ENOSYS);
  of_call(out, __NR_clone, kNo, [](Filter& block) {
    load(block, offset_of_argument(0));
    block.push_back(BPF_STMT(BPF_ALU | BPF_AND | BPF_K, CLONE_THREAD));
    answer_if(block, CLONE_THREAD);
  });
}

Filter first_wall(bool has_threads) {
  Filter out = begun();
  for (const long number : kBegins) answer_if(out, number);
  if (has_threads) allow_threads(out);
  of_files(out, SECCOMP_RET_ALLOW, kNo);
  of_call(out, __NR_ioctl, kNo, [](Filter& block) {
    load(block, offset_of_argument(1));
    for (const auto request : kTerminal) answer_if(block, request);
  });
  of_call(out, __NR_fcntl, kNo, [](Filter& block) {
    load(block, offset_of_argument(1));
    for (const int command : {F_GETFL, F_SETFL, F_GETFD, F_SETFD, F_DUPFD, F_DUPFD_CLOEXEC})
      answer_if(block, command);
  });
  // Only about itself.
  of_call(out, __NR_prlimit64, kNo, [](Filter& block) {
    load(block, offset_of_argument(0));
    answer_if(block, 0);
  });
  answer(out, kNo);
  return out;
}

Filter second_wall() {
  Filter out = begun();
  for (const long number : kAsked) answer_if(out, number, kNo);
  of_files(out, kNo, SECCOMP_RET_TRAP);
  answer(out, SECCOMP_RET_TRAP);
  return out;
}

bool stand_behind(Filter filter) {
  const sock_fprog program{static_cast<std::uint16_t>(filter.size()), filter.data()};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

// Allows everything except networking, starting programs and inspecting other processes.
Filter lonely(bool may_start) {
  constexpr std::array kRefused{
      __NR_socket, __NR_io_uring_setup,   __NR_pidfd_getfd,
      __NR_ptrace, __NR_process_vm_readv, __NR_process_vm_writev,
  };
  Filter out = of_this_machine();
  for (const long number : kRefused) answer_if(out, number, kNo);
  for (const long number : {__NR_execve, __NR_execveat}) {
    if (!may_start) answer_if(out, number, kNo);
  }
  answer(out, SECCOMP_RET_ALLOW);
  return out;
}

// What a call that was refused is about, in a student's words.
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
    case __NR_clone3:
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
    default: return "make a system call other than allocating memory";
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
  return ::prctl(PR_GET_SECCOMP) >= 0 ? "" : "this system's kernel does not support seccomp";
}

bool stand_behind_first_wall() {
  return stand_behind(first_wall(false));
}

bool stand_behind_first_wall_with_threads() {
  return stand_behind(first_wall(true));
}

void shut_in() {
  struct sigaction action{};
  action.sa_sigaction = on_refusal;
  action.sa_flags = SA_SIGINFO;
  ::sigaction(SIGSYS, &action, nullptr);
  if (!stand_behind(second_wall())) ::_exit(1);
}

bool stand_alone(bool may_start) {
  Filter filter = lonely(may_start);
  const sock_fprog program{static_cast<std::uint16_t>(filter.size()), filter.data()};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::syscall(__NR_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_TSYNC, &program) == 0;
}

}  // namespace orrery::platform

#else

namespace orrery::platform {

std::string why_not_sandboxed() {
  return "seccomp is not available; it requires Linux on x86-64 or ARM";
}

bool stand_behind_first_wall() {
  return false;
}

bool stand_behind_first_wall_with_threads() {
  return false;
}

void shut_in() {
  ::_exit(1);
}

bool stand_alone(bool) {
  return false;
}

}  // namespace orrery::platform

#endif
