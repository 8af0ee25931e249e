// Translates a command of the `Fault` group into simulator actions. The world's owner performs them, on a timeline or
// in a live server. All actions of a command are computed before the first is performed.
//   in: commands/lasting_faults.cc
#pragma once

#include <string>
#include <vector>

#include "sim/world.h"

namespace orrery::script {

// The actions in execution order. Empty if the world is already in the requested state.
struct Actions {
  std::vector<sim::Action> all;
  std::string notice = {};   // a notice of a substitution: "there is no v3.5.99 here; ..."
  std::string already = {};  // the message to print if there are no actions
};

// Returns the command that performs a MemberFault or a SetLink, or an empty string for any other action.
std::string fault_command_of(const sim::Action& action);

}  // namespace orrery::script
