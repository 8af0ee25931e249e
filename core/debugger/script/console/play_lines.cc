#include "script/console/play_lines.h"

#include <string>
#include <utility>

#include "base/text.h"
#include "script/console/expected_output_comparison.h"
#include "script/console/script_cursor.h"
#include "script/console/shell/shell_operators.h"
#include "script/requests/client_submission.h"

namespace orrery::script {

namespace {

bool is_examined(const ScriptBlock& block, std::size_t at) {
  const bool has_next = at + 1 < block.commands.size();
  return block.has_expectation ||
         (has_next && arguments_of(block.commands[at + 1].body, "expect") != nullptr);
}

std::string last_error_text(const Outcome& outcome) {
  std::string out;
  for (const Piece& piece : outcome.pieces) {
    if (piece.kind == Piece::Kind::Error) out = piece.text;
  }
  while (out.ends_with('\n')) out.pop_back();
  return out;
}

Result<void> check_outcome(const Outcome& outcome, const ScriptBlock& block, std::size_t at) {
  const Command& command = block.commands[at];
  if (outcome.error) return fail(*outcome.error);
  if (!holds_alternative<std::monostate>(outcome.demand)) {
    return fail_at(command.place,
                   "this command needs files, sockets or user input, so it works only in `orrery "
                   "console` and the debugger",
                   Errc::Unsupported);
  }
  if (outcome.exit_status != 0 && is_submission(command.body) && !is_examined(block, at))
    return fail_at(command.place, last_error_text(outcome), Errc::Expectation);
  return {};
}

}  // namespace

Result<Script> parse_lines(std::string_view name, std::string_view lines) {
  auto script = read_script(name, lines);
  if (!script) return script;
  if (const auto checked = refuse_shell_syntax(*script); !checked) return fail(checked.error());
  return script;
}

Outcome play_lines(Interpreter& on, const Script& script) {
  Outcome out;
  const auto execute = [&](const ScriptCursor& at) {
    const Outcome one = on.execute(at.command(script));
    out.pieces.insert(out.pieces.end(), one.pieces.begin(), one.pieces.end());
    return check_outcome(one, script.blocks[at.block()], at.index()).transform([&] { return one; });
  };
  const auto compare = [&](std::size_t block, const Outcome& printed) -> Result<void> {
    if (compare_output(script.file, script.blocks[block], output_of(printed))) return {};
    return compare_except_prose(script.file, script.blocks[block], printed.pieces);
  };
  if (const auto played = play_script(script, execute, compare); !played)
    out.error = played.error();
  return out;
}

Result<void> play_commands(Interpreter& on, const Script& script) {
  return play_script(script, [&](const ScriptCursor& at) -> Result<Outcome> {
    const Outcome one = on.execute(at.command(script));
    if (one.error) return fail(*one.error);
    return Outcome();
  });
}

}  // namespace orrery::script
