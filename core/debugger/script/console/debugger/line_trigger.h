// Reads the arguments of `break`, whose form `FILE:LINE [true | false] [on MEMBER]` the source commands share.
//   in: commands/debugger.cc, commands/source.cc
#pragma once

#include "script/console/command_outcome.h"
#include "script/console/debugger/breakpoints.h"
#include "script/language/arguments.h"

namespace orrery::script {

class Interpreter;

Result<Trigger> trigger_of(const sim::World& world, const Arguments& arguments);
Result<Trigger> line_trigger(const sim::World& world, const Arguments& arguments);
// As trigger_of(), but it also checks a line of an external program against the program's files.
Result<Trigger> checked_trigger(Interpreter& on, const Arguments& arguments);

// What a script can rely on in a line "N: TRIGGER ...". A line of Orrery's source has its number only in this release.
inline Piece::Wording wording_of(const Trigger& trigger) {
  return trigger.site.file.starts_with("core/") ? Piece::Wording::Labeled : Piece::Wording::Data;
}

}  // namespace orrery::script
