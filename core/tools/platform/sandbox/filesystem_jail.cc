#include "platform/sandbox/filesystem_jail.h"

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <fcntl.h>
#include <map>
#include <mutex>
#include <sys/stat.h>
#include <thread>

#include "platform/linux_abi.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

#ifdef ORRERY_LINUX
#include <sys/prctl.h>
#include <sys/vfs.h>
#include <unistd.h>
#endif

namespace orrery::platform {

namespace {

constexpr const char* kAllowUnconfined = "ORRERY_ALLOW_UNCONFINED";
constexpr const char* kNoLandlock =
    "this system cannot confine a program to a directory: Landlock (Linux 5.13 or later) is "
    "missing or disabled";

std::atomic<int>& confined_works() {
  static std::atomic<int> count = 0;
  return count;
}

}  // namespace

std::vector<std::string> system_folders() {
  std::vector<std::string> out{"/usr/lib",
                               "/usr/lib64",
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
  // The bundle and a conda environment have their own libraries.
  const std::string own = runtime_library_folder();
  if (own.ends_with("/lib")) out.push_back(own);
  return out;
}

#ifdef ORRERY_LINUX

namespace {

constexpr std::uint64_t kReads = linux_abi::kReadFile | linux_abi::kReadDirectory;
constexpr std::uint64_t kWrites = linux_abi::kWriteFile | linux_abi::kRemoveDirectory |
                                  linux_abi::kRemoveFile | linux_abi::kMakeDirectory |
                                  linux_abi::kMakeFile;
// The rights that even the writable folder lacks: creating symbolic links, sockets, pipes and devices, and executing.
// Only the `runnable` paths may be executed.
constexpr std::uint64_t kNever = linux_abi::kExecute | linux_abi::kMakeCharacterDevice |
                                 linux_abi::kMakeSocket | linux_abi::kMakeFifo |
                                 linux_abi::kMakeBlockDevice | linux_abi::kMakeSymlink;

// The seccomp filters deny whatever an older version leaves open. They also cover the Unix sockets that newer ones can
// restrict, which a jailed debugger needs to reach its display.
linux_abi::LandlockRuleset restricted_by(int abi) {
  const auto since = [abi](int version, std::uint64_t rights) {
    return abi >= version ? rights : 0;
  };
  return {.files = kReads | kWrites | kNever | since(2, linux_abi::kRefer) |
                   since(3, linux_abi::kTruncate) | since(5, linux_abi::kDeviceIoctl),
          .network = since(4, linux_abi::kTcp),
          .scopes = since(6, linux_abi::kSignalScope)};
}

// A rule belongs to an inode. 9P, which WSL uses for Windows' drives, makes a new one after the last close.
void keep_inode(const std::string& path, int place) {
  constexpr long kNinePMagic = 0x01021997;
  struct statfs system = {};
  if (::fstatfs(place, &system) != 0 || system.f_type != kNinePMagic) return;
  static std::mutex mutex;
  static std::map<std::string, Descriptor> kept;
  const std::scoped_lock lock(mutex);
  std::erase_if(kept, [](const auto& one) { return ::access(one.first.c_str(), F_OK) != 0; });
  kept.insert_or_assign(path, Descriptor(::fcntl(place, F_DUPFD_CLOEXEC, 0)));
}

// A path that does not exist needs no rule.
bool allow(int rules, const std::string& path, std::uint64_t what) {
  const Descriptor place(::open(path.c_str(), O_PATH | O_CLOEXEC));
  if (!place.is_open()) return true;
  keep_inode(path, place.number());
  struct stat facts = {};
  const bool is_folder = ::fstat(place.number(), &facts) == 0 && S_ISDIR(facts.st_mode);
  const std::uint64_t of_files =
      linux_abi::kReadFile | linux_abi::kWriteFile | linux_abi::kExecute | linux_abi::kTruncate;
  const linux_abi::LandlockPathRule rule{.allowed = is_folder ? what : what & of_files,
                                         .parent = place.number()};
  return ::syscall(linux_abi::kLandlockAddRule, rules, linux_abi::kLandlockRulePathBeneath, &rule,
                   0) == 0;
}

}  // namespace

int landlock_abi() {
  const long abi =
      ::syscall(linux_abi::kLandlockCreateRuleset, nullptr, 0, linux_abi::kLandlockAskVersion);
  return static_cast<int>(std::max(abi, 0L));
}

Result<Descriptor> rules_for(const SandboxPaths& paths, int abi) {
  if (abi == 0) return fail(Errc::Unsupported, kNoLandlock);
  const linux_abi::LandlockRuleset restricted = restricted_by(abi);
  Descriptor rules(static_cast<int>(
      ::syscall(linux_abi::kLandlockCreateRuleset, &restricted, sizeof(restricted), 0)));
  bool is_done = rules.is_open();
  if (!paths.own.empty()) {
    const std::uint64_t all =
        restricted.files & (kReads | kWrites | linux_abi::kRefer | linux_abi::kTruncate);
    is_done =
        is_done && allow(rules.number(), paths.own, all) && allow(rules.number(), "/dev/null", all);
  }
  for (const std::string& path : paths.readable) {
    is_done = is_done && allow(rules.number(), path, kReads);
  }
  for (const std::string& path : paths.runnable) {
    is_done = is_done && allow(rules.number(), path, kReads | linux_abi::kExecute);
  }
  if (!is_done) return failed("keep a program within", paths.own);
  return rules;
}

bool enter(int rules) {
  return ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
         ::syscall(linux_abi::kLandlockRestrictSelf, rules, 0) == 0;
}

#else

int landlock_abi() {
  return 0;
}

Result<Descriptor> rules_for(const SandboxPaths& /*paths*/, int /*abi*/) {
  return fail(Errc::Unsupported, kNoLandlock);
}

bool enter(int) {
  return false;
}

#endif

void allow_unconfined() {
  ::setenv(kAllowUnconfined, "1", 1);
}

Result<void> check_confinement() {
  const std::string why = landlock_abi() == 0 ? kNoLandlock : why_not_sandboxed();
  if (why.empty() || variable(kAllowUnconfined) == "1") return {};
  return fail(Errc::Unsupported,
              "submitted code is not run, because " + why +
                  ". To run it with access to all of your files, use `orrery grade "
                  "--allow-unconfined` or set ORRERY_ALLOW_UNCONFINED=1");
}

Result<Descriptor> rules_or_none(const SandboxPaths& paths) {
  if (paths.is_anywhere()) return Descriptor();
  if (const auto checked = check_confinement(); !checked) return fail(checked.error());
  if (landlock_abi() == 0) return Descriptor();
  return rules_for(paths);
}

Result<void> do_within(const SandboxPaths& paths, const std::function<void()>& work) {
  const auto rules = rules_or_none(paths);
  if (!rules) return fail(rules.error());
  bool is_within = true;
  ++confined_works();
  std::thread([&] {
    is_within = !rules->is_open() || enter(rules->number());
    if (is_within) work();
  }).join();
  --confined_works();
  return is_within ? Result<void>() : failed("keep a program within", paths.own);
}

bool is_working_within() {
  return confined_works() > 0;
}

Result<void> stay_within(const std::string& own, const std::vector<std::string>& readable) {
  const auto rules = rules_for({.own = own, .readable = readable});
  if (!rules) return fail(rules.error());
  if (!enter(rules->number())) return failed("restrict file access to", own);
  return {};
}

}  // namespace orrery::platform
