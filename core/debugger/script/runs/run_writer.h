// RunWriter produces the text of a saved run while the run is in progress. The output is append-only, so a killed
// process leaves a usable file. Steps of the default schedule are counted and written in batches.
//   invariant: read_run of all pieces equals LiveWorld::saved(), except for the lengths of the batches.
#pragma once

#include <cstdint>
#include <string>

#include "sim/world.h"

namespace orrery::script {

class RunWriter {
 public:
  RunWriter(const sim::WorldConfig& config, const std::string& command);

  // Counts a step of the default schedule.
  void step(const sim::World& after);
  // Writes the counted steps up to this world. Call it before an external action.
  void say_steps(const sim::World& now);
  // Writes an external action, given the world after it.
  // requires: say_steps() was called
  void action(const sim::Action& action, const sim::World& after);
  // Returns the text produced since the last call, up to this world.
  std::string take(const sim::World& now);
  // The `end` line, which completes the file.
  std::string end() const;

 private:
  std::string text_;
  std::uint64_t actions_ = 0;
  std::uint64_t steps_ = 0;  // steps not yet written
};

}  // namespace orrery::script
