// Wraps the system calls that need a retry loop or an extra check wherever they are used.
#pragma once

#include <string>
#include <string_view>
#include <sys/types.h>

#include "platform/file_descriptor.h"

namespace orrery::platform {

struct Pipe {
  // With pipe2()'s flags. Neither end is open where the system has none.
  explicit Pipe(int flags);

  Descriptor from;  // is read
  Descriptor to;    // is written
};

// False = errno says why not.
bool write_all(int to, std::string_view bytes);
// What can be read now is added. False = there will be nothing more.
bool read_some(int from, std::string& bytes);
// As waitpid() gives it, once the process has ended.
int status_of(pid_t process);
// Every folder above the path, for its owner alone.
Result<void> make_parents(const std::string& path);
// Of the environment; empty = it isn't set.
std::string variable(const char* name);

}  // namespace orrery::platform
