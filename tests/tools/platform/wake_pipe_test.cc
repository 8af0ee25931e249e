// Tests the descriptor through which one thread wakes another.
#include "platform/wake_pipe.h"

#include <poll.h>

#include <gtest/gtest.h>

namespace orrery::platform {
namespace {

bool is_awake(const WakePipe& pipe) {
  pollfd wait{.fd = pipe.descriptor(), .events = POLLIN, .revents = 0};
  return ::poll(&wait, 1, 0) == 1;
}

TEST(WakePipe, WakesUntilItIsCleared) {
  const WakePipe pipe;
  EXPECT_FALSE(is_awake(pipe));

  pipe.wake();
  pipe.wake();
  EXPECT_TRUE(is_awake(pipe));

  pipe.clear();
  EXPECT_FALSE(is_awake(pipe));
}

}  // namespace
}  // namespace orrery::platform
