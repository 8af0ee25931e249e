// A `///` comment may name a value such as `raft.log.last_index()`. The code itself does not make that call, so the
// debugger must not step into it. The build therefore writes `Unrecorded().gives(raft.log.last_index())`.
#pragma once

#include <optional>
#include <utility>

#include "base/probes/recording.h"

namespace orrery::probes {

// It is constructed before the argument of gives() is evaluated.
class Unrecorded {
 public:
  template <class T>
  T&& gives(T&& value) {
    pause_.reset();
    return std::forward<T>(value);
  }

 private:
  std::optional<RecorderPause> pause_{std::in_place};
};

}  // namespace orrery::probes
