#include "platform/unsaved_file.h"

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <fcntl.h>
#include <string_view>
#include <sys/file.h>
#include <unistd.h>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"

namespace orrery::platform {

namespace {

// Followed by the process ID and a number.
constexpr std::string_view kUnsavedPrefix = ".orrery-unsaved-";

}  // namespace

UnsavedFile::UnsavedFile(const std::string& target, mode_t mode) {
  for (std::size_t number = 1; !file_.is_open(); ++number) {
    std::string path = text("{}{}{}-{}", folder_of(target), kUnsavedPrefix, ::getpid(), number);
    const int created = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (created < 0 && errno == EEXIST) continue;
    if (created < 0) return;
    file_ = Descriptor(created);
    path_ = std::move(path);
  }
  lock_ = Descriptor(::fcntl(file_.number(), F_DUPFD_CLOEXEC, 0));
  ::flock(lock_.number(), LOCK_EX | LOCK_NB);
}

UnsavedFile::~UnsavedFile() {
  if (!path_.empty()) ::unlink(path_.c_str());
}

bool UnsavedFile::rename_to(const std::string& target) {
  if (::rename(path_.c_str(), target.c_str()) != 0) return false;
  path_.clear();
  return true;
}

// The ID covers the moment before a writer has its lock. The lock covers a writer in another container.
void remove_abandoned_files(const std::string& target) {
  const std::string folder = folder_of(target);
  for (const std::string& name : names_in(folder + ".")) {
    if (!name.starts_with(kUnsavedPrefix)) continue;
    const auto writer = leading_number<pid_t>(name.substr(kUnsavedPrefix.size()));
    if (writer <= 0 || ::kill(writer, 0) == 0 || errno != ESRCH) continue;
    const std::string path = folder + name;
    const Descriptor file(::open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    if (file.is_open() && ::flock(file.number(), LOCK_EX | LOCK_NB) == 0) ::unlink(path.c_str());
  }
}

}  // namespace orrery::platform
