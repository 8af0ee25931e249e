// FilesystemJail uses Landlock to restrict a process to one directory. It is used for a debugger that a remote
// student controls, and for tools such as the compiler that process untrusted input. The kernel rejects every path
// outside, whether it comes from a dialog, a command or a link, so the application needs no checks of its own.
//   note: Landlock applies to the calling thread and its descendants, so enter the jail before starting other
//            threads.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

struct SandboxPaths {
  std::string own;  // the one writable folder; empty = none
  std::vector<std::string> readable = {};
  std::vector<std::string> runnable = {};  // paths that may be read and executed

  bool is_anywhere() const { return own.empty() && readable.empty() && runnable.empty(); }
};

// The version of the kernel's Landlock interface, or 0 if it has none.
int landlock_abi();

// Lets untrusted code run on a kernel without Landlock, where it can reach all of the user's files. It applies to this
// process and its descendants, as does setting ORRERY_ALLOW_UNCONFINED=1.
void allow_unconfined();
// Fails, and says how to opt in, if Landlock or seccomp is missing and the user has not accepted that.
Result<void> check_confinement();

// Returns a descriptor of the rules, for enter(). They restrict all that this version of Landlock can.
Result<Descriptor> rules_for(const SandboxPaths& paths, int abi = landlock_abi());
// The same, but the descriptor is closed if no paths are given, or if there is no Landlock and the user accepts that.
Result<Descriptor> rules_or_none(const SandboxPaths& paths);
// Permanently restricts the calling thread and its descendants to the allowed paths, without allocating. Returns
// false on failure.
bool enter(int rules);

// Runs the work on a separate thread that is restricted to the paths. The caller stays unrestricted. If the
// restriction fails, the work is not run.
Result<void> do_within(const SandboxPaths& paths, const std::function<void()>& work);
// Whether such work is under way, so that a program which starts now may be a stranger's.
bool is_working_within();

// Permanently lets the process write only in `own`, and read only there and in `readable`. Fails without Landlock.
Result<void> stay_within(const std::string& own, const std::vector<std::string>& readable);

// Returns the system folders that any GUI program reads: libraries, fonts and keyboard layouts. They hold no user
// data.
std::vector<std::string> system_folders();

}  // namespace orrery::platform
