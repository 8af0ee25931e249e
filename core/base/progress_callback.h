// ProgressCallback reports the progress of a long operation and lets the caller cancel it. The operation calls it
// after each small unit of work, and the caller decides how often to react.
#pragma once

#include <cstdint>
#include <functional>

namespace orrery {

struct ProgressCallback {
  std::function<bool(std::uint64_t done, std::uint64_t all)> go_on =
      {};  // empty = cannot be canceled

  // `all` is 0 if the total is unknown. Returns false if the caller has canceled.
  bool lasts(std::uint64_t done, std::uint64_t all) const { return !go_on || go_on(done, all); }
};

}  // namespace orrery
