// ProgressCallback: whoever waits for long work hears how far it has come, and may end it.
//   used by: exports, opened directories, the window    uses: nothing
//   ideas:   work asks after each small piece; how often anybody looks up is for the one who waits.
#pragma once

#include <cstdint>

namespace orrery {

struct ProgressCallback {
  bool (*go_on)(void* whose, std::uint64_t done, std::uint64_t all) = nullptr;  // null = endless
  void* whose = nullptr;

  // `all`: 0 = nobody knows. False = nobody waits for the rest.
  bool lasts(std::uint64_t done, std::uint64_t all) const {
    return go_on == nullptr || go_on(whose, done, all);
  }
};

}  // namespace orrery
