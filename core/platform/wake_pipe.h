// WakePipe lets any thread wake another thread that is polling the pipe's descriptor.
#pragma once

#include "platform/system_calls.h"

namespace orrery::platform {

class WakePipe {
 public:
  WakePipe();

  // To be polled; below 0 when the system had none.
  int descriptor() const { return pipe_.from.number(); }
  void wake() const;
  // Silent until the next wake().
  void clear() const;

 private:
  Pipe pipe_;
};

}  // namespace orrery::platform
