// TempScope gathers the temporary files of this process and its children in one directory, and removes it however the
// process ends. After Ctrl-C or a kill no destructor runs, so a small forked process waits for the end and cleans up.
#pragma once

#include <string>
#include <sys/types.h>

#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::platform {

class TempScope {
 public:
  // Sets TMPDIR. requires: the process has one thread
  TempScope();
  TempScope(const TempScope&) = delete;
  TempScope& operator=(const TempScope&) = delete;
  ~TempScope();

 private:
  std::string before_;  // the value of TMPDIR
  TempDirectory directory_;
  Pipe alive_;  // its write end closes when this process and its forks have ended
  pid_t cleaner_ = -1;
};

}  // namespace orrery::platform
