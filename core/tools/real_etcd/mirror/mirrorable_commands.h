// Classifies a script's commands by how `orrery mirror-script` treats them against a real cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "script/console/syntax/command.h"
#include "script/console/syntax/script.h"

namespace orrery::real_etcd {

enum class MirrorKind : std::uint8_t { Call, Watch, Cancel, OfTheModel, Look, Program, Unmapped };

// The script's commands, with `repeat` and `quietly` replaced by the commands that they run.
Result<std::vector<script::Command>> unrolled_commands(const script::Script& script);
// requires: the command is unrolled
MirrorKind kind_of(const script::CommandBody& body);
// The first command that a live cluster cannot follow (a fault or a second `cluster`), or null.
const script::Command* first_unmapped(const std::vector<script::Command>& commands);

}  // namespace orrery::real_etcd
