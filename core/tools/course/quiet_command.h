// Finds the command that a line with `quietly` runs, so that a lab's script can be examined by its commands.
#pragma once

#include "script/console/syntax/parser.h"

namespace orrery::course {

// Any other command is returned as it is.
inline script::CommandBody without_quietly(const script::CommandBody& body) {
  const script::Arguments* quiet = script::arguments_of(body, "quietly");
  if (quiet == nullptr) return body;
  const auto inner = script::parse_command_text("", quiet->text("TEXT"));
  return inner ? inner->body : body;
}

}  // namespace orrery::course
