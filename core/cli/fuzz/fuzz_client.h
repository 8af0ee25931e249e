// orrery hunt --client: a program from outside, run again and again with another fault at one of its own writes, until
// what its clients were told can't be put in an order.
//   used by: fuzz.cc    uses: client_trial.h, check (judge)
//   ideas:   the first run has no faults and shows what the program writes; each key and value of it is a moment at
//            which a fault can come. So what is found is one line that anybody can read, and no timing.
#pragma once

#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

// 0 each history has an order; 1 one has none; 2 wrong use.
int fuzz_with_client(const FuzzCommand& command);

}  // namespace orrery::cli
