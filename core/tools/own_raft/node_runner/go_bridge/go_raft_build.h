// Builds a Go Raft with the bridge in core/tools/own_raft/go_raft, after building the bridge itself if need be.
// Both are kept in the user's cache directory under a digest of their sources. The student's folder is only read.
#pragma once

#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "sim/external_node/go_raft.h"

namespace orrery::node_runner {

// Returns the command that runs one member, with the code as it is now.
// Errors: Go is not installed; the folder has no Raft package, or it does not compile.
Result<std::vector<std::string>> build_go_raft(const external_node::GoRaft& raft,
                                               const ProgressCallback& progress_callback = {});

// Keeps a private copy of each variable and file that a reply of this command reports as read, for later replays.
// If that fails, a replay reads the original.
void keep_go_raft_reads(const std::vector<std::string>& command, const std::string& reply);

}  // namespace orrery::node_runner
