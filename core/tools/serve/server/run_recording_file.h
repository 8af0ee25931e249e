// RecordFile appends a live server's run to a file as it happens, so that the recording survives if the process is
// killed. Only a power failure can lose written data. An existing file from an earlier start is preserved.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "base/result.h"
#include "platform/file_descriptor.h"

namespace orrery::net {

class RecordFile {
 public:
  // Creates the file at this path or, if it exists, at the next free one: a-2.orrery, a-3.orrery. Errors: Io.
  static Result<std::unique_ptr<RecordFile>> open(const std::string& path);

  const std::string& path() const { return path_; }

  // Appends the bytes. Errors: Io, after which the file may end in the middle of a line.
  Result<void> write(std::string_view bytes);

 private:
  RecordFile(std::string path, int descriptor) : path_(std::move(path)), descriptor_(descriptor) {}

  std::string path_;
  platform::Descriptor descriptor_;
};

}  // namespace orrery::net
