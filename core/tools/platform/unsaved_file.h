// UnsavedFile is the temporary file in which a write is prepared, beside the file that it will become. A process that
// is killed cannot remove its own, so the next durable write in the same folder does that.
#pragma once

#include <string>
#include <sys/types.h>

#include "platform/file_descriptor.h"

namespace orrery::platform {

class UnsavedFile {
 public:
  // On failure, file() is not open and errno says why.
  UnsavedFile(const std::string& target, mode_t mode);
  UnsavedFile(const UnsavedFile&) = delete;
  UnsavedFile& operator=(const UnsavedFile&) = delete;
  // Removes it, unless it has been renamed.
  ~UnsavedFile();

  Descriptor& file() { return file_; }
  // Returns false on an error, with errno set.
  bool rename_to(const std::string& target);

 private:
  std::string path_;  // empty = there is nothing to remove
  Descriptor file_;
  Descriptor lock_;  // outlives `file_`, and tells other processes that the file is in use
};

// Removes those that dead processes have left in the folder of `target`.
void remove_abandoned_files(const std::string& target);

}  // namespace orrery::platform
