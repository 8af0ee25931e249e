// Translates the flags of `etcdutl snapshot restore`, which describe one member's machine, into simulated members.
#pragma once

#include <string>
#include <vector>

#include "script/console/shell/shell_command_translation.h"

namespace orrery::script {

// Whether the flag is one that restore_arguments() translates. Each has a value.
bool is_restore_flag(std::string_view name);
// The arguments that stand for these flags, each after a blank. The members in --initial-cluster become n1, n2, ... in
// their order, unless they have such names, and --name chooses one of them.
Result<std::string> restore_arguments(const Variables& flags, std::vector<std::string>& notes);

}  // namespace orrery::script
