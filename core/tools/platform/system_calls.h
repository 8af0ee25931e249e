// Wraps the system calls that need a retry loop or an extra check wherever they are used.
#pragma once

#include <string>
#include <string_view>
#include <sys/types.h>

#include "platform/file_descriptor.h"

namespace orrery::platform {

struct Pipe {
  // `flags` may have O_CLOEXEC and O_NONBLOCK. On failure, neither end is open.
  explicit Pipe(int flags);

  Descriptor from;  // the read end
  Descriptor to;    // the write end
};

// Writes all bytes. Returns false on an error, with errno set.
bool write_all(int to, std::string_view bytes);
// Appends the bytes that can be read now. Returns false at the end of the input.
bool read_some(int from, std::string& bytes);
// Waits for the process to end, and returns its waitpid() status.
int status_of(pid_t process);
// Creates the path's missing parent folders, accessible only to their owner.
Result<void> make_parents(const std::string& path);
// Returns an environment variable, or an empty string if it is not set.
std::string variable(const char* name);

}  // namespace orrery::platform
