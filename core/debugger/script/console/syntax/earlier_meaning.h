// Some lines meant something else up to server model 10, and still do in the runs and lab records of that time:
// - a patch number counted only with --exact, and `restart --as` kept the member's bugs;
// - a client command followed etcdctl only if it began with `etcdctl` (syntax/as_etcdctl.h), and a flag of another
//   subcommand was ignored;
// - 3.6 and 3.7 had the etcdctl of 3.4, unless --exact was given;
// - `settle` did not wait for an election, and in a lab `campaign` was `campaign --alone`.
#pragma once

#include <string>

#include "sim/config.h"

namespace orrery::script {

constexpr bool has_earlier_meaning(std::uint32_t model) {
  return model < 11;
}

inline bool has_earlier_meaning(const sim::WorldConfig& config) {
  return has_earlier_meaning(config.settings.model());
}

// Adds the flags with which a line of such a run names the same release, TTL and kind of watch in a script of today.
// A line that needs none is returned as it is.
std::string with_earlier_defaults(const std::string& line);

}  // namespace orrery::script
