#include "platform/sandbox/filesystem_jail.h"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <fcntl.h>
#include <sys/stat.h>
#include <thread>

#include "platform/system_calls.h"

#ifdef __linux__
#include <linux/landlock.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

namespace orrery::platform {

namespace {

constexpr const char* kAllowUnconfined = "ORRERY_ALLOW_UNCONFINED";
constexpr const char* kNoLandlock =
    "this system cannot confine a program to a directory: Landlock (Linux 5.13 or later) is "
    "missing or disabled";

}  // namespace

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

// What later versions of Landlock added. The system's headers may be older than the running kernel.
constexpr std::uint64_t kRefer = 1U << 13U;        // version 2: moving files between directories
constexpr std::uint64_t kTruncate = 1U << 14U;     // version 3
constexpr std::uint64_t kTcp = 0b11;               // version 4: bind and connect
constexpr std::uint64_t kDeviceIoctl = 1U << 15U;  // version 5
constexpr std::uint64_t kSignalScope = 1U << 1U;   // version 6

// landlock_ruleset_attr as of version 6. An older kernel accepts it if the fields that it does not know are zero.
struct Restricted {
  std::uint64_t files = 0;
  std::uint64_t network = 0;
  std::uint64_t scopes = 0;
};

// The seccomp filters deny whatever an older version leaves open. They also cover the Unix sockets that newer ones can
// restrict, which a jailed debugger needs to reach its display.
Restricted restricted_by(int abi) {
  const auto since = [abi](int version, std::uint64_t rights) {
    return abi >= version ? rights : 0;
  };
  return {.files = kReads | kWrites | kNever | since(2, kRefer) | since(3, kTruncate) |
                   since(5, kDeviceIoctl),
          .network = since(4, kTcp),
          .scopes = since(6, kSignalScope)};
}

// A path that does not exist needs no rule.
bool allow(int rules, const std::string& path, std::uint64_t what) {
  const Descriptor place(::open(path.c_str(), O_PATH | O_CLOEXEC));
  if (!place.is_open()) return true;
  struct stat facts = {};
  const bool is_folder = ::fstat(place.number(), &facts) == 0 && S_ISDIR(facts.st_mode);
  const std::uint64_t of_files = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE |
                                 LANDLOCK_ACCESS_FS_EXECUTE | kTruncate;
  const landlock_path_beneath_attr rule{.allowed_access = is_folder ? what : what & of_files,
                                        .parent_fd = place.number()};
  return ::syscall(__NR_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0;
}

}  // namespace

int landlock_abi() {
  const long abi =
      ::syscall(__NR_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION);
  return static_cast<int>(std::max(abi, 0L));
}

Result<Descriptor> rules_for(const SandboxPaths& rooms, int abi) {
  if (abi == 0) return fail(Errc::WrongUse, kNoLandlock);
  const Restricted restricted = restricted_by(abi);
  Descriptor rules(static_cast<int>(
      ::syscall(__NR_landlock_create_ruleset, &restricted, sizeof(restricted), 0)));
  bool is_done = rules.is_open();
  if (!rooms.own.empty()) {
    const std::uint64_t all = restricted.files & (kReads | kWrites | kRefer | kTruncate);
    is_done =
        is_done && allow(rules.number(), rooms.own, all) && allow(rules.number(), "/dev/null", all);
  }
  for (const std::string& path : rooms.readable) {
    is_done = is_done && allow(rules.number(), path, kReads);
  }
  for (const std::string& path : rooms.runnable) {
    is_done = is_done && allow(rules.number(), path, kReads | LANDLOCK_ACCESS_FS_EXECUTE);
  }
  if (!is_done) return failed("keep a program within", rooms.own);
  return rules;
}

bool enter(int rules) {
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::syscall(__NR_landlock_restrict_self, rules, 0) == 0;
}

#else

int landlock_abi() {
  return 0;
}

Result<Descriptor> rules_for(const SandboxPaths& /*rooms*/, int /*abi*/) {
  return fail(Errc::WrongUse, kNoLandlock);
}

bool enter(int) {
  return false;
}

#endif

void allow_unconfined() {
  ::setenv(kAllowUnconfined, "1", 1);
}

Result<void> check_confinement() {
  if (landlock_abi() > 0 || variable(kAllowUnconfined) == "1") return {};
  return fail(Errc::WrongUse, std::string("submitted code is not run, because ") + kNoLandlock +
                                  ". To run it with access to all of your files, use `orrery grade "
                                  "--allow-unconfined` or set ORRERY_ALLOW_UNCONFINED=1");
}

Result<Descriptor> rules_or_none(const SandboxPaths& rooms) {
  if (rooms.is_anywhere()) return Descriptor();
  if (const auto checked = check_confinement(); !checked) return fail(checked.error());
  if (landlock_abi() == 0) return Descriptor();
  return rules_for(rooms);
}

Result<void> do_within(const SandboxPaths& rooms, const std::function<void()>& work) {
  const auto rules = rules_or_none(rooms);
  if (!rules) return fail(rules.error());
  bool is_within = true;
  std::thread([&] {
    is_within = !rules->is_open() || enter(rules->number());
    if (is_within) work();
  }).join();
  return is_within ? Result<void>() : failed("keep a program within", rooms.own);
}

Result<void> stay_within(const std::string& own, const std::vector<std::string>& readable) {
  const auto rules = rules_for({.own = own, .readable = readable});
  if (!rules) return fail(rules.error());
  if (!enter(rules->number())) return failed("restrict file access to", own);
  return {};
}

}  // namespace orrery::platform
