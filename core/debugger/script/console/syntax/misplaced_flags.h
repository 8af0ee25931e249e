// The subcommands of a command share one list of flags, so the parser accepts `lease grant 5 --keys`. etcdctl does not.
#pragma once

#include "base/result.h"
#include "script/console/syntax/command.h"

namespace orrery::script {

// Errors: a flag that belongs to another subcommand.
Result<void> refuse_misplaced_flags(const PlainCommand& command);

}  // namespace orrery::script
