// ProgressCallback reports the progress of a long operation and lets the caller cancel it. The operation calls it
// after each small unit of work, and the caller decides how often to react.
#pragma once

#include <cstdint>

namespace orrery {

struct ProgressCallback {
  // null = cannot be canceled
  bool (*go_on)(void* whose, std::uint64_t done, std::uint64_t all) = nullptr;
  void* whose = nullptr;

  // `all` is 0 if the total is unknown. Returns false if the caller has canceled.
  bool lasts(std::uint64_t done, std::uint64_t all) const {
    return go_on == nullptr || go_on(whose, done, all);
  }
};

}  // namespace orrery
