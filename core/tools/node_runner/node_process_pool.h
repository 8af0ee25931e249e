// NodeProcessPool: the processes of members that are somebody's programs, and their answers to a world.
//   used by: whoever cranks such a world (lab's session, hunt)    uses: platform/sandbox/coprocess.h, sim/external_nodes.h
//   ideas:   a process knows nothing of the world's time: where it was told something else than the world remembers, it
//            is told all since the member's start anew, in one go, and must say again what it said. What it may not
//            know it must have forgotten: `start` comes to a process that has run before.
//   note:    not for two threads at once; each has a company of its own.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/external_nodes.h"

namespace orrery::programs {

// "python3 'my node.py'" as a shell takes it apart, without anything else that a shell does.
std::vector<std::string> words_of(const std::string& program);

class NodeProcessPool {
 public:
  NodeProcessPool();

  // For worlds of any program; valid as long as this or a copy of it lives.
  sim::Programs programs() const;

 private:
  struct Players;

  std::shared_ptr<Players> players_;  // copies share them
};

}  // namespace orrery::programs
