#include "base/allocator.h"

#include <new>
#include <string_view>
#include <unistd.h>

#ifdef ORRERY_MIMALLOC
#include <mimalloc.h>
#endif

namespace orrery {

void ask_for_large_pages() {
#ifdef ORRERY_MIMALLOC
  mi_option_enable(mi_option_large_os_pages);
#endif
}

void say_when_memory_ends() {
  std::set_new_handler([] {
    constexpr int kBudget = 3;
    // Whatever needs memory can't be had any more.
    constexpr std::string_view kWords = "orrery: out of memory\n";
    (void)!::write(STDERR_FILENO, kWords.data(), kWords.size());
    ::_exit(kBudget);
  });
}

}  // namespace orrery
