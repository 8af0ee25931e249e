#include "script/console/script_cursor.h"

#include <utility>

namespace orrery::script {

void ScriptCursor::skip_finished_blocks(const Script& script) {
  while (!is_at_end(script) && index_ == script.blocks[block_].commands.size()) {
    ++block_;
    index_ = 0;
  }
}

Result<void> ScriptCursor::advance(const Script& script, const Outcome& printed,
                                   const EndBlock& end_block) {
  printed_.pieces.insert(printed_.pieces.end(), printed.pieces.begin(), printed.pieces.end());
  if (++index_ < script.blocks[block_].commands.size()) return {};
  const std::size_t finished = block_;
  const Outcome whole = std::exchange(printed_, {});
  skip_finished_blocks(script);
  return end_block ? end_block(finished, whole) : Result<void>();
}

Result<void> play_script(const Script& script,
                         const std::function<Result<Outcome>(const ScriptCursor& at)>& execute,
                         const ScriptCursor::EndBlock& end_block) {
  for (ScriptCursor at(script); !at.is_at_end(script);) {
    const Result<Outcome> printed = execute(at);
    if (!printed) return fail(printed.error());
    if (auto ended = at.advance(script, *printed, end_block); !ended) return ended;
  }
  return {};
}

}  // namespace orrery::script
