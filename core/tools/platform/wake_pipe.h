// WakePipe lets any thread wake another thread that is polling the pipe's descriptor.
#pragma once

#include "platform/system_calls.h"

namespace orrery::platform {

class WakePipe {
 public:
  WakePipe();

  // The descriptor to poll. Negative if the pipe could not be created.
  int descriptor() const { return pipe_.from.number(); }
  void wake() const;
  // Drains the pipe, so that it is not readable until the next wake().
  void clear() const;

 private:
  Pipe pipe_;
};

}  // namespace orrery::platform
