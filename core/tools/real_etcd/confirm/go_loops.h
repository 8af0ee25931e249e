// Turns the Go code of a script's `repeat` back into a loop, for an exported test (go_test.h).
#pragma once

#include <string>
#include <vector>

namespace orrery::real_etcd {

// Each turn is lines of Go. Returns a `for` loop if there are at least three turns and they differ only in the turn's
// number, and otherwise one turn after another.
std::string go_loop_of(const std::vector<std::string>& turns);

}  // namespace orrery::real_etcd
