// Declares the subcommands that take a saved run of the user's own Raft program.
//   in: rerun.cc, debug.cc
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace orrery::cli {

struct RerunOptions {
  std::string run;
  std::string save;  // a file for the run with its new branch; empty = none
  bool trust = false;
};

// Replays the run against the edited program.
int rerun(const RerunOptions& options);

struct DebugOptions {
  std::string run;
  std::size_t step = 0;              // 0 = the last event of the run
  std::string debugger;              // empty = chosen from the program
  std::string at;                    // FILE:LINE to stop at; empty = the event's handler
  std::string events;                // write the events to this file, and start nothing
  std::vector<std::string> command;  // replaces the run's program
  bool trust = false;
};

// Stops one member's program under a debugger, in the handler of a recorded event.
int debug(const DebugOptions& options);

}  // namespace orrery::cli
