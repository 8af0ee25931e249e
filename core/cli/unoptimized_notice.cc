#include "cli/unoptimized_notice.h"

#include "cli/print.h"

namespace orrery::cli {

void notice_if_unoptimized() {
#if !ORRERY_IS_FAST
  err("orrery: this build is not optimized yet, so it is several times slower. ./labs/start "
      "optimizes it in the background; with CMake alone, set -DORRERY_FAST=ON\n");
#endif
}

}  // namespace orrery::cli
