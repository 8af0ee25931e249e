// Reads the arguments `FILE:LINE [true | false] [on MEMBER]`, which `break` and the source commands share.
//   in: commands/source.cc
#pragma once

#include "script/console/debugger/breakpoints.h"
#include "script/language/arguments.h"

namespace orrery::script {

Result<Trigger> line_trigger(const sim::World& world, const Arguments& arguments);

}  // namespace orrery::script
