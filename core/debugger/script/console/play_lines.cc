#include "script/console/play_lines.h"

#include <string>
#include <utility>

#include "base/text.h"
#include "script/console/client_submission.h"
#include "script/console/expected_output_comparison.h"
#include "script/console/shell/shell_operators.h"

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

Result<void> play_block(Interpreter& on, std::string_view name, const ScriptBlock& block,
                        Outcome& printed) {
  for (std::size_t at = 0; at < block.commands.size(); ++at) {
    const Command& command = block.commands[at];
    const Outcome one = on.execute(command);
    printed.pieces.insert(printed.pieces.end(), one.pieces.begin(), one.pieces.end());
    if (one.error) return fail(*one.error);
    if (!holds_alternative<std::monostate>(one.demand)) {
      return fail_at(command.place,
                     "this command needs files, sockets or user input, so it works only in `orrery "
                     "console` and the debugger",
                     Errc::Unsupported);
    }
    if (one.exit_status != 0 && is_submission(command.body) && !is_examined(block, at)) {
      return fail_at(command.place, last_error_text(one), Errc::Expectation);
    }
  }
  if (compare_output(name, block, output_of(printed))) return {};
  return compare_except_prose(name, block, printed.pieces);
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
  for (const ScriptBlock& block : script.blocks) {
    Outcome printed;
    const auto played = play_block(on, script.file, block, printed);
    out.pieces.insert(out.pieces.end(), printed.pieces.begin(), printed.pieces.end());
    if (played) continue;
    out.error = played.error();
    break;
  }
  return out;
}

}  // namespace orrery::script
