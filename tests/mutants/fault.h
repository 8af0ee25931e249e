// Switches mutations at run time. ORRERY_FAULT=N enables mutation N. ORRERY_FAULTS_MET=FILE names a file of kMaxFaults
// bytes, in which the byte of each mutation that the program reaches is set to 1.
#pragma once

#include <cstdlib>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

namespace faults {

inline constexpr int kMaxFaults = 1 << 20;
inline bool unwatched[kMaxFaults];
inline bool* met = unwatched;
inline int enabled = 0;

// A shared file: what a program comes by stands there however it ends, and its children write into it as well.
inline const bool is_ready = [] {
  if (const char* const number = std::getenv("ORRERY_FAULT")) {
    enabled = static_cast<int>(std::strtol(number, nullptr, 10));
  }
  const char* const file = std::getenv("ORRERY_FAULTS_MET");
  const int opened = file == nullptr ? -1 : ::open(file, O_RDWR | O_CLOEXEC);
  if (opened == -1) return false;
  void* const shared = ::mmap(nullptr, kMaxFaults, PROT_READ | PROT_WRITE, MAP_SHARED, opened, 0);
  ::close(opened);
  if (shared != MAP_FAILED) met = static_cast<bool*>(shared);
  return true;
}();

}  // namespace faults

// Whether the fault of this number is to be made here. What the compiler works out has none.
constexpr bool fault_here(int number) {
  if (__builtin_is_constant_evaluated()) return false;
  faults::met[number] = true;
  return faults::enabled == number;
}
