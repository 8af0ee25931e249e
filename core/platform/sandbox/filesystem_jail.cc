#include "platform/sandbox/filesystem_jail.h"

#include <cerrno>
#include <cstdint>
#include <cstring>
#include <fcntl.h>
#include <sys/stat.h>
#include <thread>

#include "base/text.h"
#include "platform/file_descriptor.h"

#ifdef __linux__
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

namespace orrery::platform {

std::vector<std::string> system_folders() {
  return {"/usr/lib",
          "/lib",
          "/lib64",
          "/usr/share/fonts",
          "/usr/local/lib",
          "/usr/share/fontconfig",
          "/usr/share/X11",
          "/usr/share/mime",
          "/etc/fonts",
          "/etc/ld.so.cache",
          "/etc/localtime",
          "/usr/share/zoneinfo",
          "/var/cache/fontconfig"};
}

#ifdef __linux__

namespace {

constexpr std::uint64_t kReads = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
constexpr std::uint64_t kWrites = LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_REMOVE_DIR |
                                  LANDLOCK_ACCESS_FS_REMOVE_FILE | LANDLOCK_ACCESS_FS_MAKE_DIR |
                                  LANDLOCK_ACCESS_FS_MAKE_REG;
// Allowed nowhere: to make links, sockets and devices; and to start a program, but from where it is named.
constexpr std::uint64_t kNever = LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_MAKE_CHAR |
                                 LANDLOCK_ACCESS_FS_MAKE_SOCK | LANDLOCK_ACCESS_FS_MAKE_FIFO |
                                 LANDLOCK_ACCESS_FS_MAKE_BLOCK | LANDLOCK_ACCESS_FS_MAKE_SYM;

// What isn't there needs no rule.
bool allow(int rules, const std::string& path, std::uint64_t what) {
  const Descriptor place(::open(path.c_str(), O_PATH | O_CLOEXEC));
  if (!place.is_open()) return true;
  struct stat facts = {};
  const bool is_folder = ::fstat(place.number(), &facts) == 0 && S_ISDIR(facts.st_mode);
  const std::uint64_t of_files =
      LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE | LANDLOCK_ACCESS_FS_EXECUTE;
  const landlock_path_beneath_attr rule{.allowed_access = is_folder ? what : what & of_files,
                                        .parent_fd = place.number()};
  return ::syscall(__NR_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0;
}

}  // namespace

Result<int> rules_for(const SandboxPaths& rooms) {
  landlock_ruleset_attr handled{};
  handled.handled_access_fs = kReads | kWrites | kNever;
  const auto number =
      ::syscall(__NR_landlock_create_ruleset, &handled, sizeof(handled.handled_access_fs), 0);
  const Descriptor rules(static_cast<int>(number));
  if (!rules.is_open()) {
    return fail(Errc::WrongUse, text("cannot sandbox the program: Landlock is not available ({}); "
                                     "it requires Linux 5.13 or later",
                                     std::strerror(errno)));
  }
  bool is_done = rooms.own.empty() || allow(rules.number(), rooms.own, kReads | kWrites);
  for (const std::string& path : rooms.readable) {
    is_done = is_done && allow(rules.number(), path, kReads);
  }
  for (const std::string& path : rooms.runnable) {
    is_done = is_done && allow(rules.number(), path, kReads | LANDLOCK_ACCESS_FS_EXECUTE);
  }
  const int kept = is_done ? ::fcntl(rules.number(), F_DUPFD_CLOEXEC, 0) : -1;
  if (kept < 0) return failed("restrict a program's file access to", rooms.own);
  return kept;
}

bool enter(int rules) {
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::syscall(__NR_landlock_restrict_self, rules, 0) == 0;
}

#else

Result<int> rules_for(const SandboxPaths&) {
  return fail(Errc::WrongUse, "cannot sandbox the program: restricting file access requires Linux");
}

bool enter(int) {
  return false;
}

#endif

int rules_or_none(const SandboxPaths& rooms) {
  const auto rules = rooms.is_anywhere() ? Result<int>(-1) : rules_for(rooms);
  return rules ? *rules : -1;
}

Result<void> do_within(const SandboxPaths& rooms, const std::function<void()>& work) {
  const Descriptor rules(rules_or_none(rooms));
  bool is_within = true;
  std::thread([&] {
    is_within = !rules.is_open() || enter(rules.number());
    if (is_within) work();
  }).join();
  return is_within ? Result<void>() : failed("restrict a program's file access to", rooms.own);
}

Result<void> stay_within(const std::string& own, const std::vector<std::string>& readable) {
  const auto made = rules_for({.own = own, .readable = readable});
  if (!made) return fail(made.error());
  const Descriptor rules(*made);
  if (!enter(rules.number())) return failed("restrict file access to", own);
  return {};
}

}  // namespace orrery::platform
