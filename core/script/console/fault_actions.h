// Actions: what a command of the group `Fault` does to a world.
//   used by: core/script/console/commands, interpreter.cc, cli (a running world's console)    uses: sim
//   ideas:   nothing is performed here: whoever owns the world does so, on a timeline or live. All actions of a command
//            are found before the first of them happens.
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
