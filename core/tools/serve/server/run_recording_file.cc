#include "serve/server/run_recording_file.h"

#include <cerrno>
#include <fcntl.h>

#include "base/text.h"
#include "platform/destination.h"
#include "platform/system_calls.h"

namespace orrery::net {

namespace {

constexpr int kMaxRecords = 10'000;  // beside each other

// The file contains keys, values and tokens.
constexpr mode_t kOwnerOnly = 0600;

}  // namespace

Result<std::unique_ptr<RecordFile>> RecordFile::open(const std::string& path) {
  for (int number = 1; number <= kMaxRecords; ++number) {
    std::string name = platform::numbered_path(path, number);
    const int descriptor =
        ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, kOwnerOnly);
    if (descriptor >= 0) {
      return std::unique_ptr<RecordFile>(new RecordFile(std::move(name), descriptor));
    }
    if (errno != EEXIST) return platform::failed("create the recording", name);
  }
  return fail(Errc::Io, text("cannot create the recording {}: that name and its numbered variants "
                             "up to {} are all in use",
                             path, kMaxRecords));
}

Result<void> RecordFile::write(std::string_view bytes) {
  if (!platform::write_all(descriptor_.number(), bytes))
    return platform::failed("write the recording", path_);
  return {};
}

}  // namespace orrery::net
