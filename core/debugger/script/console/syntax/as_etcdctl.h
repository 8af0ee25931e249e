// Marks the commands that stand for an etcdctl process: those that begin with `etcdctl`, and those typed at the prompt
// of `orrery console`. They follow etcdctl's own logic and output, where a script's plain commands keep what scripts
// have always relied on. A marked command is written with its prefix, so a saved run replays it the same way.
#pragma once

#include <string_view>

#include "script/console/syntax/command.h"

namespace orrery::script {

// The argument that a marked command has. It cannot be typed as a flag.
inline constexpr std::string_view kAsEtcdctl = "--etcdctl";

// Whether etcdctl does anything for this command that the plain command does not. Only such a command is marked.
bool differs_as_etcdctl(const CommandRow& row, const Arguments& arguments);
// Also makes a watch require a leader, unless its flag says otherwise.
void mark_as_etcdctl(const CommandRow& row, Arguments& arguments);

}  // namespace orrery::script
