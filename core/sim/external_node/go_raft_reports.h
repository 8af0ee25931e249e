// Reads what the bridge of a Go Raft reports in `show` effects besides Raft's state
// (core/tools/own_raft/go_raft/README.md).
#pragma once

#include <map>
#include <string>

#include "server/simulator/external_node_state.h"

namespace orrery::external_node {

// Maps "$VARIABLE" or "./FILE" to a record such as "1", "missing" or "copy FINGERPRINT".
using ExternalReads = std::map<std::string, std::string>;

// A reply with a new read repeats the earlier ones. Any other has none.
ExternalReads external_reads_in(const std::string& reply);
// Returns what the Raft has read since its last start.
ExternalReads external_reads_of(const server::ProgramState& program);

// Whether the bridge was sure of the log and the commit index, both before and after its latest reply.
bool is_log_known(const server::ProgramState& program);

}  // namespace orrery::external_node
