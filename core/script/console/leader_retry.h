// Once more: what a person at the prompt would do again because members were electing a leader.
//   used by: cli (console)    uses: interpreter.h, settled.h
//   ideas:   a real etcdctl asks again meanwhile, and whoever says `settle` wants to see the election through.
//            Scripts do what they say and no more, so this is a line of its own: a run that is saved as a script plays
//            the same.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "script/console/interpreter.h"

namespace orrery::lang {

struct LeaderRetry {
  std::vector<std::string> lines;
  std::string instead_of;  // what was answered too early
};

// What to carry out next, after this command; none = it is done.
std::optional<LeaderRetry> once_more(const Interpreter& on, const CommandBody& done);

}  // namespace orrery::lang
