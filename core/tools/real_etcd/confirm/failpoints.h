// Lists the failpoints that `orrery confirm` adds to an etcd release when it builds one, and edits the source.
//
// A gofail failpoint can crash or sleep, but it cannot wait until a script says `release`. So each lane that a script
// can hold gets a gate: a failpoint that loops for as long as its term is "return". A gate that is not set costs one
// read lock. Older releases also get two failpoints and a flag that later releases have. Every edit stays on its line,
// so that the line numbers in a stack trace are those of the release.
//   from: etcd tests/robustness/patches, which add failpoints to old releases for the same reason
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "server/simulator/lane.h"

namespace orrery::real_etcd {

// A place where a real goroutine can be held, and the phase of the model's lane that follows that place.
struct HoldFailpoint {
  server::LaneKind lane;
  std::string_view phase;
  std::string_view failpoint;
};
std::span<const HoldFailpoint> gates();
inline constexpr std::string_view kCommitGate = "holdPeriodicCommit";

// Edits a writable copy of the module go.etcd.io/etcd/server. An edit is omitted if the release has that failpoint or
// flag. Returns the failpoints whose lines the release lacks. A script that needs one is refused in its first run.
Result<std::vector<std::string>> add_failpoints(const std::string& module_folder);
// Changes whenever the edits do, so that a cached build with other edits is not used.
std::string failpoints_checksum();

}  // namespace orrery::real_etcd
