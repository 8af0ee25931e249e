// Translates a command of the `Fault` group into simulator actions. The world's owner performs them, on a timeline or
// in a live server. All actions of a command are computed before the first is performed.
#pragma once

#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::lang {

// In the order in which they are to happen; none when it is so already.
struct Actions {
  std::vector<sim::Action> all;
  std::string told = {};     // what they aren't quite: "there is no v3.5.99 here; ..."
  std::string already = {};  // what to say when there are none: "nothing of that is cut"
};

}  // namespace orrery::lang
