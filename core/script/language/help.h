// Generates help text from the command table, for one command or for all.
#pragma once

#include <string>

#include "script/language/command_table.h"

namespace orrery::script {

// "watch KEY [RANGE_END]", with "[flags]" when it has any.
std::string usage_line(const CommandRow& row);
// Every command by its group, a line each.
std::string help_text();
// One command: usage, help, arguments, flags, example.
std::string help_text(const CommandRow& row);
// Every term of the expression language, a line each.
std::string terms_text();

}  // namespace orrery::script
