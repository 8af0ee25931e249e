// Plays the lines of a scenario. Every line goes through play_line(), whether it is typed, comes from a script, or is
// played again for an edit or a search. A line that fails has its error as its result, and the caller decides whether
// to go on.
//
// This is not done with a ScriptCursor, because lines have no expected output, and a trial resumes at any one of them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "base/progress_callback.h"
#include "script/scenario/line.h"
#include "trace/result/run_witness.h"

namespace orrery::scenario {

// Runs the line's command, and notes in the line what happened. The timeline records it as `recorded`.
script::Outcome play_line(script::Interpreter& run, UserLine& line, const script::Command& command,
                          std::string recorded);

// A command of the user's own session, which may be no line.
struct PlayedCommand {
  script::Outcome outcome = {};
  std::optional<UserLine> line = {};
  bool is_of_script = false;
  bool is_nested = false;    // it runs another command, as `quietly` does
  bool has_stepped = false;  // on its branch, or on one that it has started
  // -- before it ran
  sim::BranchId branch = 0;
  std::size_t position = 0;
  bool was_at_tip = true;
};

// `written` is the command's spelling in a script, or empty if the user has typed it as `recorded`.
PlayedCommand play_command(script::Interpreter& run, const script::Command& command,
                           std::string recorded, const std::string& written);

// The cluster that a scenario's first line starts. Errors: it is no `cluster` command, or it starts a user's program.
Result<sim::WorldConfig> config_of(const std::string& cluster_line, std::uint32_t model);

// Plays lines on a cluster of its own, without breakpoints, narration or the right to touch files. A copy between two
// lines is a checkpoint.
class LinePlayer {
 public:
  // A run that nobody will step through needs fewer checkpoints, and is faster without them.
  enum class Use : std::uint8_t { Shown, Trial };
  LinePlayer(const sim::WorldConfig& config, Use use);

  // A line that goes beyond this position is stopped.
  void stop_after(std::size_t position) { last_position_ = position; }
  // Runs the line, and notes in it what happened. Returns false if the limit or the user has stopped it.
  bool play(UserLine& line, const ProgressCallback& progress = {});
  bool play_all(UserLines& lines, const ProgressCallback& progress);
  // Takes one step that is no line. Unless it `may_fire`, the faults that are due after it wait for the next one.
  bool perform(const sim::Action& action, bool may_fire);

  const script::Interpreter& run() const { return run_; }
  const sim::World& world() const { return run_.world(); }
  const result::RunWitness& witness() const { return witness_; }
  // Spares that run its own check of the steps. requires: its current branch begins with the player's steps
  void give_checks_to(const script::Interpreter& run) const {
    run.monitor().log().take_over(run.timeline(), world(), witness_);
  }
  std::size_t position() const { return run_.timeline().position(); }

 private:
  void attach(const ProgressCallback& progress);

  script::Interpreter run_;
  Use use_;
  result::RunWitness witness_;
  std::size_t last_position_ = SIZE_MAX;
  // -- during play()
  ProgressCallback progress_;
  bool is_stopped_ = false;
};

}  // namespace orrery::scenario
