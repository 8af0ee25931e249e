// Lets a command name a member by an expression, as in `crash leader`, `partition n1.lead` or `cut leader->n2`, so
// that a script need not know who leads under its seed. Also lets a name stand for the ID of a member or a lease, as in
// `member promote n4` or `lease revoke L1`. The timeline records the resolved line, so a saved run needs no names.
#pragma once

#include <optional>

#include "base/result.h"
#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::script {

// Returns the command with each such expression or name replaced, or nothing if it has none.
// Errors: an expression is invalid, or names no member or lease in this world.
Result<std::optional<PlainCommand>> with_members_resolved(const PlainCommand& command,
                                                          const sim::World& world);
// The same, but a command without such expressions is returned as it is.
Result<PlainCommand> resolved(const PlainCommand& command, const sim::World& world);

}  // namespace orrery::script
