// Gives a command what it reads besides its own line: standard input, or the lines that follow it.
#pragma once

#include <optional>
#include <string>

#include "script/console/shell/shell.h"
#include "script/console/syntax/command_table.h"

namespace orrery::script {

struct InputRefusal {
  std::string error;
  std::string note;  // empty = none
  int exit_status = 0;
};

// `txn` reads its requests from standard input, `put KEY` its value, and others a password.
Result<Command> with_input(SourceLine source, const std::string& input);
// Returns what etcdctl prints in place of sending a request, if its standard input ends too early.
std::optional<InputRefusal> refusal_of_input(const ShellCommand& command);
// A typed line of a command's block. Only a transaction's is normalized, since the others are prose.
SourceLine block_line(Block block, SourceLine typed);

}  // namespace orrery::script
