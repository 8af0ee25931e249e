#include "platform/system_calls.h"

#include <array>
#include <cstdlib>
#include <sys/stat.h>
#include <sys/wait.h>

#include "platform/system_layer.h"

namespace orrery::platform {

Pipe::Pipe(int flags) {
  auto ends = open_pipe(flags);
  from = std::move(ends[0]);
  to = std::move(ends[1]);
}

bool read_some(int from, std::string& bytes) {
  std::array<char, 65'536> buffer{};
  const ssize_t count = ::read(from, buffer.data(), buffer.size());
  if (count > 0) bytes.append(buffer.data(), static_cast<std::size_t>(count));
  return count > 0 || (count < 0 && errno == EINTR);
}

int status_of(pid_t process) {
  int status = 0;
  while (::waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

Result<void> make_parents(const std::string& path) {
  for (std::size_t slash = path.find('/', 1); slash != std::string::npos;
       slash = path.find('/', slash + 1)) {
    const std::string folder = path.substr(0, slash);
    if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST) return failed("make", folder);
  }
  return {};
}

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace orrery::platform
