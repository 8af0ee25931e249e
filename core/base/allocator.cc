#include "base/allocator.h"

#include <cerrno>
#include <new>
#include <string_view>
#include <unistd.h>

#ifdef ORRERY_MIMALLOC
#include <mimalloc.h>
#endif

namespace orrery {

namespace {

[[noreturn]] void exit_for_lack_of_memory() {
  constexpr int kBudget = 3;
  // The message is written without allocating, because that would fail again.
  constexpr std::string_view kMessage = "orrery: out of memory\n";
  (void)!::write(STDERR_FILENO, kMessage.data(), kMessage.size());
  ::_exit(kBudget);
}

}  // namespace

void ask_for_large_pages() {
#ifdef ORRERY_MIMALLOC
  mi_option_enable(mi_option_large_os_pages);
#endif
}

void say_when_memory_ends() {
  std::set_new_handler(exit_for_lack_of_memory);
#ifdef ORRERY_MIMALLOC
  // Debian's mimalloc is compiled as C. Its `new` never calls the handler above, and aborts instead.
  const auto on_error = [](int error, void* /*argument*/) {
    if (error == ENOMEM || error == EOVERFLOW) exit_for_lack_of_memory();
  };
  mi_register_error(on_error, nullptr);
#endif
}

}  // namespace orrery
