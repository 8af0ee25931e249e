#include "platform/appended_file.h"

#include <cerrno>
#include <fcntl.h>

#include "base/text.h"
#include "platform/destination.h"
#include "platform/system_calls.h"

namespace orrery::platform {

Result<AppendedFile> AppendedFile::open(const std::string& path) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (file < 0) return failed("write", path);
  return AppendedFile(path, file);
}

Result<AppendedFile> AppendedFile::create_recording(const std::string& path) {
  constexpr int kMaxRecordings = 10'000;  // beside each other
  for (int number = 1; number <= kMaxRecordings; ++number) {
    std::string name = numbered_path(path, number);
    const int file = ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0600);
    if (file >= 0) return AppendedFile(std::move(name), file);
    if (errno != EEXIST) return failed("create the recording", name);
  }
  return fail(Errc::Io, text("cannot create the recording {}: that name and its numbered variants "
                             "up to {} are all in use",
                             path, kMaxRecordings));
}

Result<void> AppendedFile::append(std::string_view bytes) {
  if (!write_all(file_.number(), bytes)) return failed("write", path_);
  return {};
}

}  // namespace orrery::platform
