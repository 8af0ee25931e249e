// Classifies a script's commands by how `orrery mirror-script` treats them against a real cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "script/language/command.h"
#include "script/language/script.h"

namespace orrery::cli {

enum class MirrorKind : std::uint8_t { Call, Watch, Cancel, OfTheModel, Look, Program, Unmapped };

// The script's commands, with `repeat` and `quietly` replaced by the commands that they run.
Result<std::vector<lang::Command>> unrolled_commands(const lang::Script& script);
// requires: the command is unrolled
MirrorKind kind_of(const lang::CommandBody& body);
// The first command that a live cluster cannot follow (a fault or a second `cluster`), or null.
const lang::Command* first_unmapped(const std::vector<lang::Command>& commands);

}  // namespace orrery::cli
