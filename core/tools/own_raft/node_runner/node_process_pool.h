// NodeProcessPool runs the processes of external nodes (user-written Raft programs) and returns their replies to the
// simulator. A process cannot travel back in time, so when its input history differs from the world's, the pool
// replays all input since the member's start and requires the same replies. Processes are reused, so `start` must
// reset all of a program's state.
//   note: it is not thread-safe; each thread needs its own pool.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/external_node_interface.h"

namespace orrery::node_runner {

// Splits a command such as "python3 'my node.py'" into words, with a shell's quoting but no expansions.
std::vector<std::string> split_command(const std::string& program);

class NodeProcessPool {
 public:
  NodeProcessPool();

  // Returns a handle for worlds of any program. Like a copy of the pool, it keeps the processes alive.
  sim::ExternalNodeInterface programs() const;

  // Builds the program now if it is a Go Raft. Otherwise that happens when its first member starts.
  Result<void> prepare(const std::string& program) const;
  // A pool for another process, which runs the same builds even if their sources have changed since.
  NodeProcessPool without_processes() const;

 private:
  struct Players;

  std::shared_ptr<Players> players_;  // the processes, shared by copies of the pool
};

}  // namespace orrery::node_runner
