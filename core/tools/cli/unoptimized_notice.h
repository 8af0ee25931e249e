// Tells the user of a command whose speed matters that this build has not optimized the simulator.
#pragma once

namespace orrery::cli {

// Prints one line to standard error, unless the program was built with ORRERY_FAST.
void notice_if_unoptimized();

}  // namespace orrery::cli
