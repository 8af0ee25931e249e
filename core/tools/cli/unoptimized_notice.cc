#include "cli/unoptimized_notice.h"

#include "cli/print.h"

namespace orrery::cli {

void notice_if_unoptimized() {
#if !ORRERY_IS_FAST
  err("orrery: this build is not optimized, so it is several times slower. To optimize it, run "
      "./labs/start --fast in its checkout\n");
#endif
}

}  // namespace orrery::cli
