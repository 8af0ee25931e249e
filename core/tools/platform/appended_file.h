// AppendedFile writes a log or a recording as it happens, so that it survives if the process is killed. It only ever
// adds to a file, and so needs no consent (output_file.h).
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "base/result.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

class AppendedFile {
 public:
  // Continues the file, or creates it. After a failure, errno says why.
  static Result<AppendedFile> open(const std::string& path);
  // Creates a file that only its owner may read, at this path or else at the next free one: a-2.orrery, a-3.orrery.
  static Result<AppendedFile> create_recording(const std::string& path);

  const std::string& path() const { return path_; }
  // For a child process that writes its output here.
  int descriptor() const { return file_.number(); }

  // After an error, the file may end in the middle of a line.
  Result<void> append(std::string_view bytes);

 private:
  AppendedFile(std::string path, int descriptor) : path_(std::move(path)), file_(descriptor) {}

  std::string path_;
  Descriptor file_;
};

}  // namespace orrery::platform
