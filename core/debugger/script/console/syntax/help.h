// Generates help text from the command table, for one command or for all.
#pragma once

#include <string>

#include "script/console/syntax/command_table.h"

namespace orrery::script {

// For example "watch KEY [RANGE_END]", followed by "[flags]" if the command has flags.
std::string usage_line(const CommandRow& row);
// Lists all commands by group, one per line.
std::string help_text();
// One command: usage, help, arguments, flags, example.
std::string help_text(const CommandRow& row);
// Lists the terms of the expression language, one per line.
std::string terms_text();

}  // namespace orrery::script
