// LinePlayer plays a scenario's lines on a cluster of its own, without breakpoints, narration or the right to touch
// files. A copy between two lines is a checkpoint.
#pragma once

#include <cstddef>
#include <string>

#include "base/progress_callback.h"
#include "explain/result/run_witness.h"
#include "script/scenario/line.h"

namespace orrery::scenario {

// The cluster that a scenario's first line starts. Errors: it is no `cluster` command, or it starts a user's program.
Result<sim::WorldConfig> config_of(const std::string& cluster_line, std::uint32_t model);

class LinePlayer {
 public:
  // A run that nobody will step through needs fewer checkpoints, and is faster without them.
  enum class Use : std::uint8_t { Shown, Trial };
  LinePlayer(const sim::WorldConfig& config, Use use);

  // A line that goes beyond this position is stopped.
  void stop_after(std::size_t position) { last_position_ = position; }
  // Runs the line, and notes in it what happened. Returns false if the limit or the user has stopped it.
  bool play(UserLine& line, const ProgressCallback& progress = {});
  // The same for all lines but the first, which names the cluster.
  bool play_all(UserLines& lines, const ProgressCallback& progress);

  const script::Interpreter& run() const { return run_; }
  const sim::World& world() const { return run_.world(); }
  const result::RunWitness& witness() const { return witness_; }
  std::size_t position() const { return run_.timeline().position(); }

 private:
  script::Interpreter run_;
  result::RunWitness witness_;
  std::size_t last_position_ = SIZE_MAX;
  // -- during play()
  ProgressCallback progress_;
  bool is_stopped_ = false;
};

}  // namespace orrery::scenario
