#include "platform/wake_pipe.h"

#include <array>
#include <fcntl.h>
#include <unistd.h>

namespace orrery::platform {

WakePipe::WakePipe() : pipe_(O_NONBLOCK | O_CLOEXEC) {}

// A full pipe wakes already.
void WakePipe::wake() const {
  const char byte = 0;
  (void)!::write(pipe_.to.number(), &byte, 1);
}

void WakePipe::clear() const {
  std::array<char, 256> bytes{};
  while (::read(descriptor(), bytes.data(), bytes.size()) > 0) {
  }
}

}  // namespace orrery::platform
