// ScriptCursor is how every script is played: it hands out the commands in order, collects what each block prints, and
// says when that is due to be compared. Its callers differ only in who executes a command, and in which errors stop
// them. play_script() runs it to the end, and session/script_player.h one command at a time.
//
// Two players take no Script: LinePlayer plays a scenario's lines, whose errors are results, and the fuzzer's
// ScenarioPlayer plays generated actions on a bare world, for speed.
#pragma once

#include <cstddef>
#include <functional>

#include "script/console/command_outcome.h"
#include "script/console/syntax/script.h"

namespace orrery::script {

// It holds no reference to its script, so it can be copied along with it. Every call must pass the same script.
class ScriptCursor {
 public:
  explicit ScriptCursor(const Script& script) { skip_finished_blocks(script); }

  bool is_at_end(const Script& script) const { return block_ == script.blocks.size(); }
  std::size_t block() const { return block_; }
  std::size_t index() const { return index_; }  // within the block
  // requires: !is_at_end()
  const Command& command(const Script& script) const {
    return script.blocks[block_].commands[index_];
  }

  // Gets the number of a finished block, and all that it printed.
  using EndBlock = std::function<Result<void>(std::size_t block, const Outcome& printed)>;
  // Moves past the command, which has printed this. If it was its block's last, returns the result of `end_block`.
  Result<void> advance(const Script& script, const Outcome& printed, const EndBlock& end_block);

 private:
  void skip_finished_blocks(const Script& script);

  std::size_t block_ = 0;
  std::size_t index_ = 0;
  Outcome printed_;  // by the block so far
};

// Plays to the end, or to the first error of either function. Without `end_block`, expected output is ignored.
Result<void> play_script(const Script& script,
                         const std::function<Result<Outcome>(const ScriptCursor& at)>& execute,
                         const ScriptCursor::EndBlock& end_block = {});

}  // namespace orrery::script
